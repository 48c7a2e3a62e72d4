extension Chinese {
  /// What the commands about claims, payments and statements say.
  static let money = """
    {1} owns {2}
    {2} 现由 {1} 保管

    {1} has nothing left to claim for {2}
    {1} 在 {2} 没有尚未申报的金额

    {1} asks for {2} yuan
    {1} 申请 {2} 元

    granted {1} yuan for {2}
    已核定 {2} 支付 {1} 元

    {1} names no invoices
    {1} 未列明票据

    say what is granted with --policy or --granted
    请用 --policy 或 --granted 指明核定金额

    --item is '{1}': write ITEM=YUAN
    --item 为“{1}”：请写成 ITEM=YUAN

    fund.other_table: the sealed table does not have {1} as the ledger has it: stop this \
    payment, or revoke the batch
    fund.other_table：密封的收款人表中 {1} 与账本不符：请止付该笔，或撤销该批次

    {1} for {2} yuan
    {1} 笔，{2} 元

    {1} is {2}, proven at {3}
    {1} {2}，证明于{3}

    the sums do not agree
    金额不符

    to do
    待办

    The batch's day, yyyymmdd; its year is the budget's. (default: today)
    批次日期，yyyymmdd；其年份即预算年度（默认：今天）

    {1} lacks payments: repeat this command, or revoke the batch
    {1} 的进账单不全：请重复执行本命令，或撤销该批次

    set budget {1} to {2} yuan
    已将预算 {1} 设为 {2} 元

    --account is '{1}': write its 10 to 32 digits
    --account 为“{1}”：请写出 10 至 32 位数字

    the order is too large for a packet: use --format text
    报盘文件过大，无法放入一个报文：请使用 --format text

    {1} is money that comes in, and is not in the file: the bank reports it with 'fund report \
    --payment'
    {1} 是收款，不在报盘文件中：由银行用“fund report --payment”报告

    wrote {1} payments for {2} yuan to {3}
    已将 {1} 笔共 {2} 元写入 {3}

    the order of {1} was sent before
    {1} 的支付指令此前已发送

    only a member with the chain's index key can tell whether payees are suspended: use one, or \
    --despite-suspensions
    只有持有本链索引密钥的成员才能判断收款人是否被暂停待遇：请改用这样的成员，或使用 --despite-suspensions

    fund.payee_suspended: the payees of {1} were suspended after the batch was made: use 'fund \
    stop' for them, or --despite-suspensions
    fund.payee_suspended：{1} 的收款人在批次生成后被暂停待遇：请用“fund stop”止付，或使用 --despite-suspensions

    nothing is left to post
    没有尚未入账的金额

    another chain recorded {1}: repeat this with --channel and --to for that chain
    {1} 由另一条链记录：请加上通往该链的 --channel 和 --to 再次执行

    {1} is in no payment yet
    {1} 尚未列入进账单

    claim.not_posted: {1} yuan are granted, {2} posted and {3} left, and each invoice needs a \
    share: assess the claim again, or revoke a posting with 'invoice unpost'
    claim.not_posted：核定 {1} 元，已入账 {2} 元，余额 {3} 元，且每张票据都须分摊：请重新核定，或用“invoice unpost”撤销入账

    name the payment with --payment, and what became of it with --result
    请用 --payment 指定进账单，并用 --result 指定结果

    there is no batch {1}
    没有批次 {1}

    {1} yuan are not paid yet
    {1} 元尚未支付

    it does not agree with payment/{1}
    与 payment/{1} 不符

    {1} with {2} payments made for {3} yuan, and {4} waiting for {5}
    {1} 个批次：已支付 {2} 笔共 {3} 元，待支付 {4} 笔共 {5} 元

    each has the amount that its claims grant
    每笔金额均等于其申报的核定金额

    {1} yuan paid and {2} reserved
    已拨付 {1} 元，占用 {2} 元

    it is no payment form of this month and insurance
    不是该月份和险种的支付审批表

    it has the sums of the batches
    与各批次的合计相符

    '{1}' is {2} yuan; by '{3}' it is {4}
    “{1}”为 {2} 元；按“{3}”应为 {4} 元

    '{1}' is {2} for {3} yuan; by '{4}' it is {5} for {6}
    “{1}”为 {2} 笔共 {3} 元；按“{4}”应为 {5} 笔共 {6} 元

    {1} in force for {2} yuan, of which the pooled fund pays {3}
    有效 {1} 笔共 {2} 元，其中统筹基金支付 {3} 元

    each agrees with its settlement
    每张均与其结算相符

    {1} names it, and it is not on this chain
    {1} 列明了该票据，但本链没有

    it is reversed, and {1} is in force
    已冲红，而 {1} 仍然有效

    {1} approved: the month's claims ask for {2} yuan, and all are granted {3}
    已终审 {1} 笔：月结申请 {2} 元，全部核定 {3} 元

    {1} yuan are not claimed yet
    {1} 元尚未申报

    it is {1} since {2} was approved; the pooled fund's share is {3} yuan
    在 {2} 终审之后变为{1}；统筹基金支付 {3} 元

    {1} has the sums of the settlements
    {1} 与结算的合计相符

    {1} done, {2} refused
    已办理 {1} 笔，拒绝 {2} 笔
    """
}
