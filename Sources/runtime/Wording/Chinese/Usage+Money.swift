extension Chinese {
  /// Help of the commands about claims, payments and statements, and faults of their files.
  static let usageOfMoney = """
    Hands an archive over to a member of another organisation.
    将档案移交给另一机构的成员

    That organisation first confirms a HAND_OVER statement that counts the archives.
    该机构须先确认一份列明档案数量的 HAND_OVER 对账单。

    The member who owns it from now on.
    此后保管该档案的成员

    The confirmed statement, as PLACE:NUMBER.
    已确认的对账单：PLACE:NUMBER

    Submits an institution's monthly claim (月结), as its proven lists make it.
    按已证明的清单提交医药机构的月结申报

    It asks for what the pooled fund paid, less what approved claims have asked for.
    申请金额为统筹基金支付额减去已终审申报的申请金额。

    The month, yyyymm.
    月份，yyyymm

    Replace the figures of this claim, after it was returned.
    申报被退回后，更新其金额

    Says what is granted (核定): from figures, or from fee details and a catalogue.
    核定支付金额：直接给出金额，或按费用明细与目录计算

    With --catalogue the claim's invoices are opened and divided as 'publication assess' does. \
    With --policy the benefit is granted, less what the pooled fund paid, and at most what is \
    left of the invoices. A claim without invoices is granted what it asks, unless --granted \
    says otherwise.
    使用 --catalogue 时，打开申报的票据并按“publication assess”的方式划分。使用 --policy 时，核定金额为待遇金额减去统筹基金已支付的部分，\
    且不超过票据余额。没有票据的申报按申请金额核定，除非用 --granted 另行指定。

    The catalogue of the enrolment place, as PLACE:NUMBER.
    参保地目录：PLACE:NUMBER

    What is granted (核定支付), in yuan.
    核定支付金额（元）

    Yuan above price limits (超限价).
    超限价金额（元）

    Yuan that the person pays first of class B (乙类先自付).
    乙类先自付金额（元）

    Yuan outside the catalogue (全自费).
    全自费金额（元）

    A part of what is granted, by item of the budget: ITEM=YUAN.
    核定金额中某一预算科目的部分：ITEM=YUAN

    Give either --catalogue or figures, and either --policy or --granted.
    --catalogue 与各项金额只能选其一，--policy 与 --granted 也只能选其一。

    Proves that a month's sums agree, or names the records where they do not.
    证明某月的各项金额相符，否则指出不符的记录

    For an institution: settlements, claims, its ledger statement, payments and budgets. For a \
    bank: batches and budgets. Proven lists carry the sums, so single records are read only \
    where sums differ, or with --records. Exit code 1: something differs.
    对医药机构：核对结算、申报、总账对账单、进账单和预算。对银行：核对批次和预算。已证明的清单自带合计，因此仅在金额不符或使用 --records 时才读取单条记录。退出码 1 表\
    示存在不符。

    The bank's organisation.
    银行所属机构

    A payment form (支付审批表) that should have the bank's sums, as PLACE:NUMBER.
    应与该银行合计相符的支付审批表：PLACE:NUMBER

    Read every settlement, payment, claim and invoice as well.
    同时读取每笔结算、进账单、申报和票据

    Name either --institution, or --bank and perhaps --form.
    请指定 --institution，或指定 --bank（可加 --form）。

    Makes a batch of payments from a payee table (生成).
    按收款人表生成拨付批次

    The table has a row of names: 进账单号, 受理单号, 收款人, 收款账号, 金额 and perhaps 原进账单号, or payment, \
    claims, name, account, amount, replaces. It is compared with the claims first, and sealed \
    into the batch. Repeat the command to resume it.
    表中须有一行列名：进账单号、受理单号、收款人、收款账号、金额，可另有原进账单号；也可用 payment、claims、name、account、amount、replaces。\
    该表先与申报核对，再密封存入批次。重复执行即可续传。

    The payee table: CSV in GB18030 or UTF-8, at most 10,000 payments.
    收款人表：GB18030 或 UTF-8 编码的 CSV，至多 10000 笔

    A number shared by batches that are ordered or returned together (业务汇总流水号).
    业务汇总流水号：同号批次一同下达或一同退回

    Takes payments out of a batch that is not ordered (抽单止付).
    对尚未下达的批次抽单止付

    The payments. Their claims can be paid in another batch.
    进账单。其申报可在另一批次中支付

    Ends a batch before its order, as a reviewer, and frees its claims (退回).
    由复审岗在下达前退回批次，并释放其申报

    Ends a batch before its order, as a treasurer, and frees its claims (撤销).
    由基金财务在下达前撤销批次，并释放其申报

    Sets the budget of an item for a year (预算).
    设置某科目的年度预算

    Its name is PLACE:YEAR-INSURANCE-ITEM. A claim without items is paid from the item of its \
    business, such as 460000:2026-310-remote. A batch beyond a budget is marked, not refused.
    预算名称为 PLACE:YEAR-INSURANCE-ITEM。未列科目的申报以其业务类别为科目，如 460000:2026-310-remote。超预算的批次只作预警，不予拒\
    绝。

    Yuan for the whole year.
    全年预算（元）

    Yuan for each of the four quarters.
    四个季度各自的预算（元）

    Yuan below which a single payment is marked (with --most).
    单笔金额下限（元），低于则预警（与 --most 同用）

    Yuan above which a single payment is marked.
    单笔金额上限（元），高于则预警

    Submits, assesses, reviews and shows claims (报销与应付).
    申报、核定、审核和查看报销与应付

    Pays approved claims in batches, from the payee table to the bank's answer (基金拨付).
    按批次拨付已终审的申报：从收款人表到银行回盘

    Shows payments (进账单); 'yilian fund' changes them.
    查看进账单；用“yilian fund”变更

    Shows budgets (预算); 'yilian fund budget' sets them.
    查看预算；用“yilian fund budget”设置

    Issues and answers statements (对账单), and checks that a month's sums agree.
    下发和答复对账单，并核对某月金额是否相符

    Orders an approved batch (下达) and writes the bank's file.
    下达已复核的批次，并生成银行报盘文件

    The bank's members may read the payee table from then on. With --channel the file is sent as \
    'payment.order'. Until the bank answers, repeating the command writes the same file again.
    此后银行的成员可以读取收款人表。使用 --channel 时，文件作为“payment.order”发送。银行回盘之前，重复执行会再次写出相同的文件。

    The fund's account, which pays (付款账号).
    基金的付款账号

    The file's format: icbc (工商银行), cmb (招商银行) or text.
    文件格式：icbc（工商银行）、cmb（招商银行）或 text

    Write the order file here, in GB18030.
    将报盘文件写入此处，编码为 GB18030

    Order it although payees were suspended after their payments were added.
    即使有收款人在列入批次后被暂停待遇，仍然下达

    Name the file with --out, or the bank's channel with --channel.
    请用 --out 指定文件，或用 --channel 指定银行的通道。

    Posts what is granted on the claim's invoices (入账).
    将核定金额在申报的票据上入账

    Each invoice gets a share by what is left of it. Invoices of another chain are posted there \
    as well, over --channel; the claim can be approved once that chain has agreed. Repeating is \
    safe.
    各票据按其余额分摊。其他链的票据经 --channel 同时在该链入账；该链同意后才能终审。可放心重复执行。

    Approves a reviewed claim (终审), and posts its invoices.
    终审已初审的申报，并将其票据入账

    A reviewer who may post does both for this chain's invoices, or neither. Otherwise 'yilian \
    claim post' comes first.
    有入账权限的复审人员对本链票据同时完成入账与终审，要么都生效，要么都不生效。否则须先执行“yilian claim post”。

    Tells finance the postings and the payment of a claim (入账反馈).
    向财政反馈申报的入账与支付情况

    Sends 'posting.feedback' under the claim's name, with the invoices that the other chain \
    recorded, and this chain's own. Send it again if the payment bounces.
    以申报名称发送“posting.feedback”，内含对方链和本链记录的票据。发生退票时请再次发送。

    Records the bank's answer to a batch (回盘), as the bank.
    由银行记录批次的回盘

    The whole file is compared with the order and with earlier answers first: a refused file \
    changes nothing. Pending lines wait for a later answer, and repeated ones count once.
    先将整个文件与报盘及此前的回盘核对：被拒绝的文件不改变任何内容。处理中的明细等待后续回盘，重复的明细只计一次。

    The bank's file: of 工商银行 or 招商银行, or text.
    回盘文件：工商银行、招商银行或文本格式

    The 'payment.result' that has the file, as CHANNEL:SEQUENCE.
    带有该文件的“payment.result”：CHANNEL:SEQUENCE

    Take a file that names no batch as the answer to this one.
    将未写明批次号的文件视为本批次的回盘

    Name one of FILE, --packet and --payment.
    请指定 FILE、--packet、--payment 之一。

    One payment of the batch (with --result).
    批次中的一笔进账单（与 --result 同用）

    What became of it: paid, failed, or in a correction bounced.
    结果：paid、failed，更正时可为 bounced

    The number of the bank's entry (银行流水号).
    银行流水号

    The bank's code of the result (返回码).
    银行返回码

    Records that a paid payment bounced (退票), or that a failed one was paid.
    记录退票，或将失败的支付更正为成功

    The bank says so, or with --entry a treasurer who did not order the batch.
    由银行记录，或由未下达该批次的基金财务凭 --entry 记录。

    Compares an answered batch with the figures of the bank's statement (对账).
    将已回盘的批次与银行对账单的数字对账

    Another treasurer does this than the one who ordered the batch.
    须由下达人以外的基金财务办理。

    How many payments the bank made.
    银行支付成功的笔数

    What they make, in yuan.
    其合计金额（元）

    How many failed or bounced.
    失败与退票的笔数

    Persons and units are listed by a member who has the chain's index key; other parties also \
    by who speaks for them. Records of which nobody has said yet whom they concern are in no \
    list of a person or unit.
    人员和单位的清单由持有本链索引密钥的成员查询；其他各方的清单也可由其代表查询。尚未指明归属的记录不在任何人员或单位的清单中。

    The organisation that decides (经办机构).
    经办机构

    The organisation or institution addressed.
    接收单位：机构或医药机构

    The batch, as PLACE:NUMBER.
    批次：PLACE:NUMBER

    Name one of {1}.
    请指定 {1} 之一。

    --{1} needs {2}.
    --{1} 需要 {2}。

    the host cannot write it
    本机无法写出该编码

    The file has no result of any payment: it is an order.
    文件中没有任何支付结果：这是报盘文件。

    Fetch the bank's answer (回盘) to this order.
    请获取银行对该报盘的回盘文件。

    The file answers batch “{1}”, not “{2}”.
    该文件是批次“{1}”的回盘，而不是“{2}”的。

    Fetch this batch's answer; for a file that names no batch, use --without-number.
    请获取本批次的回盘；文件未写明批次号时，请使用 --without-number。

    Payment {1} has {2} “{3}”; the order has “{4}”.
    第 {1} 笔的{2}为“{3}”，而报盘中为“{4}”。

    Ask the bank what it paid; nothing of this file was taken.
    请向银行核实实际支付情况；该文件的内容均未采用。

    a name of at most 60 characters
    不超过 60 个字符的户名

    an account of 10 to 32 digits
    10 至 32 位数字的账号

    {1} has another unit or currency than yuan: “{2}”.
    {1} 的单位或币种不是人民币元：“{2}”。

    Ask for a file with exact amounts in yuan; nothing is converted.
    请索取以元为单位、金额精确的文件；不作任何换算。

    Line {1} repeats “{2}” of line {3}.
    第 {1} 行与第 {3} 行重复了“{2}”。

    Name each payment, claim and column once.
    每个进账单、申报和列只能出现一次。

    Takes one step with each claim that a file names.
    对文件所列的每笔申报办理同一步骤

    'assess' grants what a claim without invoices asks, and 'approve' posts nothing. Refused \
    claims are listed with the reason. Repeating is safe.
    “assess”按申请金额核定没有票据的申报，“approve”不入账。被拒绝的申报列出原因。可放心重复执行。

    A file with one PLACE:NUMBER in each line.
    每行一个 PLACE:NUMBER 的文件
    """
}
