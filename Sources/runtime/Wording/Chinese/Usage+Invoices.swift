extension Chinese {
  /// What commands about invoices and files do, with their options.
  static let usageOfInvoices = """
    Annuls a wrong invoice by joint decision: proposes, votes and carries out.
    以联合决议作废错误的票据：发起提案、表决并执行

    Its code and number are then free for the right invoice. With --dir all governors whose \
    keys are in the folder vote; with --as or --key that member alone, and the governors of \
    other organisations vote with the same command.
    作废后，其票据代码和号码可用于正确的票据。使用 --dir 时，密钥在该目录中的所有治理代表都会投\
    票；使用 --as 或 --key 时只有该成员投票，其他机构的治理代表用同一命令投票。

    JSON file that says how a province writes e-invoices, as in docs/spec/13-e-invoice-files.md.
    描述某省电子票据写法的 JSON 文件，格式见 docs/spec/13-e-invoice-files.md

    Proceed only if the file's signatures were verified when it was recorded.
    仅在票据上链时其文件签名已通过验证的情况下执行

    Records the e-invoices in files and folders: XML, JSON, OFD, PDF, ZIP, pictures.
    将文件和目录中的电子票据上链：XML、JSON、OFD、PDF、ZIP、图片

    Bad files are listed with the reason, the others recorded. Repeating is safe. A print \
    without data, such as most PDF files, is added to the invoice that it names.
    有问题的文件会列出原因，其余文件照常上链。可以安全地重复运行。没有数据的版式文件（例如多数 \
    PDF）会归入它所指的票据。

    The member who owns the invoices (default: the one who imports).
    票据的所有者（默认为导入的成员）

    Certificates that lead from signers to those that the chain trusts: PEM or DER.
    从签名者到本链所信任证书之间的证书链：PEM 或 DER 格式

    Write a line for each refused file here, as CSV for a spreadsheet.
    将每个被拒绝的文件写成一行，输出为电子表格可读的 CSV 文件

    Locks an invoice for reimbursement until an expiry.
    锁定一张票据用于报销，到期自动解除

    The purpose of the lock.
    锁定的用途

    Minutes until the lock expires, at block time.
    锁定的分钟数，按区块时间计算

    Releases the lock of this member's organisation.
    解除本成员所属机构的锁定

    Posts (books) a part or the whole of an invoice's amount.
    将票据金额的一部分或全部入账

    Amount in yuan, e.g. 120.50.
    金额（元），例如 120.50

    The unit's own voucher number for this posting.
    本单位此次入账的凭证号

    Revokes a posting of this member's unit.
    撤销本成员所属单位的入账

    The voucher number under which it was posted.
    入账时使用的凭证号

    Records that the invoice was printed.
    记录该票据已打印

    Records the exchange for a paper invoice.
    记录该票据已换开纸质票据

    The paper invoice's code.
    纸质票据代码

    The paper invoice's number.
    纸质票据号码

    Records, shows, proves and uses e-invoices.
    电子票据的上链、查询、证明和使用

    The invoice's code (票据代码).
    票据代码

    The invoice's number (票据号码).
    票据号码

    Shows the history of an invoice, proven; can save the proof.
    查看票据的完整轨迹，附证明；可保存证明文件

    Shows what files of hospitals, platforms, banks and archives say, offline.
    离线查看医院、平台、银行和档案系统的文件内容

    Reads e-invoices, settlements and their lists, reconciliations, vouchers, catalogues, \
    accounting forms, archive packages and payments. What several files say of one settlement \
    or invoice is compared. Exit code 1: a file was refused, or files differ.
    可读取电子票据、结算单及清单、对账、凭证、目录、电子凭证会计数据、档案封装包和付款文件。多个\
    文件涉及同一笔结算或同一张票据时会相互比对。有文件被拒绝或比对不一致时，退出码为 1。

    Asks another chain for the invoices that it recorded.
    向另一条链请求由其记录的票据

    --channel and --to name the channel and the member there to ask. Without --from, it \
    continues after the last invoice received over the channel. The member who asks owns the \
    shared invoices on this chain. With --wait, it lists what arrives.
    用 --channel 和 --to 指定通道和对端被请求的成员。不使用 --from 时，从该通道最近收到的票据之\
    后继续。共享的票据在本链归请求的成员所有。使用 --wait 时列出到达的票据。

    Position in the other chain's log to start from; 0 is the first.
    在对端链操作日志中的起始位置；0 为第一条

    Maximum number of invoices, 1 to 10000.
    票据数上限，1 至 10000

    Number of the request; the highest one counts. (default: the time in milliseconds)
    请求编号；以最大的为准。（默认：以毫秒计的当前时间）

    Seconds to wait for the invoices.
    等待票据的秒数

    --channel and --to must be given.
    必须给出 --channel 和 --to。

    Shares invoices with a member of another chain.
    将票据共享给另一条链的成员

    Give the code and number of one invoice, or with --from a position of the log (0 is the \
    first), to share all invoices recorded since. The original files travel sealed. --status \
    reports to a chain that has the invoices whether they were posted, locked or reversed here. \
    --again sends a new copy: to the owner there, whose file it replaces, or to one more \
    member, who can then read it as well.
    请给出一张票据的代码和号码；或用 --from 给出操作日志中的位置（0 为第一条），共享此后记录的全\
    部票据。原始文件以密封形式传送。--status 向已有这些票据的链通报其在本链是否已入账、锁定或冲\
    红。--again 发送新的副本：给对端的所有者时取代其原文件，给另一个成员时使其也能阅读。

    The invoice's code (票据代码) and number (票据号码).
    票据代码和票据号码

    Share all invoices recorded from this position of the log on.
    共享从操作日志此位置起记录的全部票据

    Report the status of invoices that were shared before, without their files.
    通报以前共享过的票据的状态，不再发送文件

    Share again, if the file does not open there or one more member needs it.
    再次共享：对端无法打开文件，或还有一个成员需要阅读

    Give either CODE NUMBER of an invoice, or --from POSITION for all.
    请给出一张票据的 CODE NUMBER，或用 --from POSITION 共享全部。

    Use either --again to send the file again, or --status to report the status.
    请使用 --again 再次发送文件，或使用 --status 通报状态，两者只能选一。

    Shows an invoice, proven; with --as MEMBER its sealed content as well.
    查看票据，附证明；使用 --as MEMBER 时还显示密封内容

    Write the original file here (with --as).
    将原始文件写入此处（与 --as 同用）

    Write its further files, such as prints, to this folder (with --as).
    将其他文件（例如版式文件）写入此目录（与 --as 同用）

    Checks code, number, check code, date and amount against the ledger.
    将票据代码、号码、校验码、日期和金额与账本核对

    The date of issue (开票日期), yyyymmdd.
    开票日期，格式 yyyymmdd

    The amount (金额) in yuan.
    金额（元）

    Helps to describe how a province writes e-invoices.
    协助描述某省电子票据的写法

    Shows from which element each field of an e-invoice is read, and what is not read.
    显示电子票据各字段取自哪个元素，以及哪些元素没有读取

    Writes the posting of an invoice into its accounting form (XBRL).
    将票据的入账信息写入其电子凭证会计数据（XBRL）

    FILE is the invoice or its accounting form; it stays as it is. What is debited is credited:
    FILE 为票据或其会计数据文件，原文件不变。借贷必须相等：

    The e-invoice, or its accounting form (XBRL or JSON).
    电子票据，或其会计数据文件（XBRL 或 JSON）

    The number of the accounting document (凭证号).
    会计凭证号

    The accounting period (会计期间), such as 2025-08 (default: the month of the date).
    会计期间，例如 2025-08（默认：入账日期所在月份）

    The summary (摘要).
    摘要

    ACCOUNT[/SUBACCOUNT]=YUAN that is debited (借方). Repeat it for further entries.
    ACCOUNT[/SUBACCOUNT]=YUAN：借方科目和金额；多条分录时重复使用

    ACCOUNT[/SUBACCOUNT]=YUAN that is credited (贷方). Repeat it for further entries.
    ACCOUNT[/SUBACCOUNT]=YUAN：贷方科目和金额；多条分录时重复使用

    CODE:NAME of the accounting entity (会计主体).
    CODE:NAME：会计主体

    The file to create: the accounting form with the posting.
    要创建的文件：含入账信息的会计数据

    Says whom an invoice concerns, if who recorded it could not.
    登记票据的归属（上链者无法登记时使用）

    The member who acts has the chain's index key and may read the invoice: its payer is taken \
    from the file. An invoice is reimbursed only once this is known.
    操作的成员须持有本链的盲索引密钥，并可阅读该票据：交款人取自票据文件。登记归属之后，票据才能报销。

    The person's identity number, if the file has none.
    该人员的证件号码（文件中没有时给出）

    Refuses the file of an invoice that another chain shared, if it is wrong.
    拒收其他链共享的票据文件（文件有误时）

    Opens the file first. If it does not open, or is not this invoice's, the chain that shared it \
    is told: the invoice's trail there shows it, and its owner can share it again.
    先打开文件。如果无法打开，或不是该票据的文件，则告知共享它的链：该链上票据的轨迹会显示此事，所有者可以\
    再次共享。

    Lists the invoices of a person or unit, proven to be complete.
    列出某人或某单位的票据，并证明没有遗漏

    The member who acts has the chain's index key. Lists of former years are found as well if the \
    key was replaced since. Invoices of which nobody has said yet whom they concern are in no \
    list: 'yilian keeper serve' says so of what others record.
    操作的成员须持有本链的盲索引密钥。即使密钥已更换，仍可找到往年的列表。尚未登记归属的票据不在任何列表中：“yilian keeper \
    serve”会为其他成员上链的票据登记归属。

    The year in which they were issued.
    开票年份
    """
}
