extension Chinese {
  /// What to do about refusals of statements, claims and payments.
  static let refusalsOfMoney = """
    the record named rests on this one: end that first, by its own steps
    所列记录以本记录为依据：请先按其自身流程终结该记录

    the fund pays the claim named for it: annul or recover that claim first
    基金正为其支付所列申报：请先撤销审核或追回该申报

    issue a HAND_OVER statement that counts this archive, and let the new owner confirm it
    请下发包含本档案的 HAND_OVER 对账单，并由接收方确认

    the line named does not follow from the others: correct the figures
    所列明细与其他明细不符：请更正数字

    name an organisation, or an institution for which a register names one
    请填写机构，或已有号段指明其代表机构的医疗机构

    give the recipient at least three days to answer, and at most a year
    请给接收单位至少三天、至多一年的反馈期限

    say what is wrong with the statement
    请说明对账单何处有误

    the recipient can answer until the time named: wait for that
    接收单位可在所列时间之前反馈：请等待期限届满

    the claimant is on the black list: end that entry, or withdraw the claim
    申请人在黑名单中：请终止该名单记录，或撤回申报

    the claimant's benefits are suspended: end that, or withdraw the claim
    申请人的待遇已暂停：请终止暂停，或撤回申报

    the amount named does not follow from the others: assess the claim again
    所列金额与其他金额不符：请重新核定

    name the invoices, the final statement or the paid claim on which this business rests
    请填写本业务所依据的票据、已生效的对账单或已支付的申报

    post what is granted on the invoices under the claim's name, and wait until that is settled
    请以申报编号将核定金额在票据上入账，并等待入账确认

    name each invoice with its settlement; both must be in force and agree
    请同时填写每张票据及其结算；二者须有效且一致

    the record named concerns somebody else: correct it or the claim
    所列记录属于他人：请更正该记录或申报

    the claim named was approved for it: refuse this one, or submit a MAKE_UP
    所列申报已据此通过终审：请对本申报不予支付，或提交 MAKE_UP 补差申报

    recover at most what is left of the amount named
    追回金额不得超过所列余额

    ask for what the ledger shows now: return the claim and update it
    请按账本当前金额申报：退回该申报后补正

    the institution's year is cleared: change it by a further CLEARING
    该医疗机构本年度已清算：请通过新的 CLEARING 清算申报调整

    name the organisation whose members report for the bank
    请填写由其成员代表银行回盘的机构

    the count or sum named is not that of its parts: compare them
    所列笔数或金额与明细不符：请核对

    only an approved claim that is in no other payment can be paid
    只能支付已终审且未列入其他进账单的申报

    a payment has the amount that its claims grant: check units and file
    进账单金额须等于其申报的核定金额：请核对金额单位和文件

    make one payment for each payee, and one for each RECOVERY that corrects a claim
    请为每个收款方单独开具进账单，更正原申报的每笔 RECOVERY 追回也须单独开具

    a batch pays from one fund: put the claim into a batch of its own
    一个批次只能从一个险种的基金支付：请将该申报列入另一批次

    the payment is of the batch named: check that this is the right file
    该进账单属于所列批次：请确认文件是否正确

    only the batch's bank, or its successor, says what became of its payments
    只有该批次的银行或其承继机构可以回盘

    the payment has the status named: ask the bank, then use 'correct' or a RECOVERY claim
    该进账单为所列状态：请向银行核实，再使用 'correct' 或提交 RECOVERY 追回申报

    a recovery rests on this payment: even it out by a claim that has the payment as its basis
    已有追回以该进账单为依据：请以该进账单为依据另行申报冲平

    the batch named has the same summary: return this one as well
    所列批次的业务汇总流水号与本批次相同：请一并退回本批次

    the batch named has the same summary: stop the payments of this one
    所列批次的业务汇总流水号与本批次相同：请对本批次的进账单止付

    not settled
    尚未确认

    {1}, {2} are granted
    {1}，核定支付为 {2}

    not of one invoice
    不属于其中唯一一张票据

    settlement {1} is not named
    未填写结算 {1}

    none for {1}
    {1} 未填写

    the parts make {1} of {2}
    各部分合计 {1}，总额为 {2}

    {1}, {2} are not claimed
    {1}，尚未申报的金额为 {2}

    {1}, {2} are left of {3}
    {1}，{3} 中尚余 {2}

    {1} items, {2} payments of 0
    {1} 个科目，{2} 笔零金额进账单

    {1}, the batch has {2}
    {1}，批次为 {2}

    {1}, its claims grant {2}
    {1}，其申报的核定支付为 {2}

    {1} for {2}, the payments are {3} for {4}
    {1} 笔共 {2}，进账单为 {3} 笔共 {4}

    {1}, the quarters make {2}
    {1}，各季度合计 {2}

    {1} ended or is disputed
    {1} 已终结或有争议

    {1}, {2} were ordered
    {1}，下达的金额为 {2}

    total count
    总笔数

    bounced count
    退票笔数

    share count
    分担比例
    """
}
