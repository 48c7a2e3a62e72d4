extension Chinese {
  /// Invoices, and files of the field.
  static let invoices = """
    the node gave no receipt
    节点没有返回回执

    on the ledger already, proven at height {1}: {2}
    账本上已有此结果，证明于高度 {1}：{2}

    {1} at height {2}, transaction {3}, proven
    {1}，高度 {2}，交易 {3}，已证明

    --minutes is {1}: use 1 to 10080 (7 days)
    --minutes 为 {1}：请使用 1 至 10080（7 天）

    locked {1} for {2} min
    已锁定 {1}，{2} 分钟

    asked to unlock {1}
    已请求解锁 {1}

    unlocked {1}
    已解锁 {1}

    --amount is '{1}': use yuan with at most two decimals
    --amount 为“{1}”：请以元为单位，最多两位小数

    posted {1} yuan of {2}
    已入账 {1} 元，票据 {2}

    asked to revoke posting {1} of {2}
    已请求撤销票据 {2} 的入账 {1}

    revoked posting {1} of {2}
    已撤销票据 {2} 的入账 {1}

    recorded a print of {1}
    已记录 {1} 的打印

    exchanged {1} for paper {2} {3}
    {1} 已换开纸质票据 {2} {3}

    {1} may read {2}
    {1} 现在可以阅读 {2}

    {1} may no longer read {2}
    {1} 不能再阅读 {2}

    there is no invoice {1}: its absence is proven at {2}
    没有票据 {1}：已由{2}的状态证明

    proof
    证明文件

    {1}, {2} bytes
    {1}，{2} 字节

    trail of {1}
    {1} 的轨迹

    TIME
    时间

    HEIGHT
    高度

    OPERATION
    操作

    proven
    证明

    complete: {1} events, none missing, added or altered
    完整：{1} 个事件，无缺失、增添或篡改

    the newest {1} of {2} events, none missing, added or altered
    {2} 个事件中最近的 {1} 个，无缺失、增添或篡改

    invoice
    票据

    {1} {2} (red)
    {1} {2}（红票）

    {1} {2} (blue)
    {1} {2}（蓝票）

    amount
    金额

    {1} yuan
    {1} 元

    issued
    开具

    {1} by {2}, region {3}
    {1}，{2}，行政区划 {3}

    signature
    签名

    owner
    所有者

    {1}, shared in packet {2}
    {1}，由报文 {2} 共享

    red-flushed
    已冲红

    yes, by {1}
    是，红票 {1}

    reverses
    冲销

    printed
    打印

    {1} times
    {1} 次

    paper
    纸质票据

    locked
    锁定

    by {1} for '{2}' until {3}
    由 {1} 锁定，用途“{2}”，至 {3}

    posted
    已入账

    at its origin
    来源链

    {1} yuan posted by all, as last reported
    各方共入账 {1} 元（最近一次通报）

    locked until {1}
    锁定至 {1}

    {1} yuan by {2}, {3}
    {1} 元，{2}，{3}

    readers
    可阅读者

    owner only
    仅所有者

    sealed content
    密封内容

    opened with this member's own key, commitment checked
    已用本成员的密钥打开，承诺值核对一致

    the sealed file is of the form {1}, which is not shown
    密封文件的格式为 {1}，无法显示

    name
    名称

    issuer
    开票单位

    payer
    交款人

    phone
    电话

    check code
    校验码

    item
    项目

    {1}{2} {3} yuan
    {1}{2} {3} 元

    paid
    支付

    {1} {2} yuan
    {1} {2} 元

    further files
    其他文件

    {1}: save them with --files
    {1} 个：用 --files 保存

    verified
    已验证

    not signed
    未签名

    not checkable
    无法验证

    not checked
    未验证

    {1} was annulled by joint decision: proven at {2}
    {1} 已由联合决议作废：证明于{2}

    the sealed content was opened but cannot be shown: {1} Name its dialect with --dialect, or \
    save the file with --original
    密封内容已打开，但无法显示：{1}请用 --dialect 指定其方言，或用 --original 保存文件

    the sealed content stays closed: {1}
    无法打开密封内容：{1}

    date
    开票日期

    code or number
    票据代码或号码

    not authentic: these differ from the ledger: {1} (proven at {2})
    核验未通过：与账本不一致的要素：{1}（证明于{2}）

    authentic, but reversed by {1} {2}: it can no longer be used (proven at {3})
    票据真实，但已被 {1} {2} 冲红，不能再使用（证明于{3}）

    authentic: all five elements agree with the ledger, proven at {1}
    票据真实：五要素与账本全部一致，证明于{1}

    annulled {1}
    已作废 {1}

    invoice.not_verified: the signature of {1} is {2}: ask the issuer for a signed file, or \
    compare the invoice with its platform
    invoice.not_verified：{1} 的签名状态为“{2}”：请向开票单位索取已签名的文件，或到其票据平台核\
    对

    {1} is not a certificate in PEM or DER: {2}
    {1} 不是 PEM 或 DER 格式的证书：{2}

    {1} already exists: choose another name or remove it
    {1} 已存在：请换用其他名称或将其删除

    {1} is of the kind “{2}”: give the invoice or its accounting form
    {1} 的类型为“{2}”：请给出票据或其会计数据文件

    wrote {1} with posting {2}
    已写出 {1}，凭证号 {2}

    --date is '{1}': write a day such as 2025-08-31
    --date 为“{1}”：请使用形如 2025-08-31 的日期

    --entity is '{1}': write CODE:NAME
    --entity 为“{1}”：请使用 CODE:NAME

    '{1}' is not an entry: write ACCOUNT=YUAN
    “{1}”不是分录：请使用 ACCOUNT=YUAN

    '{1}' has no account: write ACCOUNT=YUAN
    “{1}”缺少科目：请使用 ACCOUNT=YUAN

    {1} is not a dialect: {2} {3}
    {1} 不是方言文件：{2}{3}

    dialect {1}
    方言 {1}

    FIELD
    字段

    VALUE
    值

    READ FROM
    读取自

    NOT READ
    未读取

    note: {1}
    提示：{1}

    {1} cannot be read: {2}
    无法读取 {1}：{2}

    there is no file in {1}
    {1} 中没有文件

    {1} of {2} files
    {1}/{2} 个文件

    {1} files were refused: the reasons are in {2}
    {1} 个文件被拒绝：原因见 {2}

    {1} files were refused: see their reasons
    {1} 个文件被拒绝：请查看其原因

    none of these files is an e-invoice: see the reasons
    这些文件中没有电子票据：请查看其原因

    recorded
    已上链

    known
    已存在

    filed
    已归入

    refused
    被拒绝

    other
    其他

    {1} recorded
    本次上链 {1} 个

    {1} already on the ledger
    此前已上链 {1} 个

    {1} added to their invoices
    归入所属票据 {1} 个

    {1} refused
    被拒绝 {1} 个

    {1} not e-invoices
    非电子票据 {1} 个

    ({1} notes: see --json)
    （{1} 条提示：见 --json）

    {1}  {2}  height {3}{4}
    {1}  {2}  高度 {3}{4}

    {1} files: {2}
    {1} 个文件：{2}

    check whether it is genuine
    请核实其真伪

    it lacks {1}
    缺少 {1}

    record the invoice's XML or OFD first, then import this file again
    请先将该票据的 XML 或 OFD 文件上链，再导入此文件

    {1}: recorded without {2}
    {1}：已上链，但缺少 {2}

    its total is {1} yuan, on the ledger {2}
    文件中总金额为 {1} 元，账本上为 {2} 元

    its date is {1}, on the ledger {2}
    文件中开票日期为 {1}，账本上为 {2}

    it has neither a check code nor date and total to compare
    文件中既无校验码，也无可供核对的日期和总金额

    its check code differs from the ledger's
    校验码与账本不一致

    {1} bytes, of which the ledger keeps {2}
    {1} 字节，账本最多保存 {2} 字节

    record the invoice's XML alone
    请只将该票据的 XML 文件上链

    … and {1} more; --json shows all
    … 另有 {1} 项；用 --json 显示全部

    {1} of {2} files were refused
    {2} 个文件中有 {1} 个被拒绝

    the files differ in {1} places
    文件之间有 {1} 处不一致

    in {1}
    位于 {1}

    same size and digest: {1}
    大小和摘要一致：{1}

    note: {1} more like these
    提示：另有 {1} 条类似提示

    further texts: {1}; --json shows them
    其他文本：{1} 项；用 --json 显示

    {1}: refused: {2}
    {1}：被拒绝：{2}

    {1} entries, {2} codes, {3} entries not in force
    {1} 个条目，{2} 个编码，{3} 个条目已失效

    … --json shows all
    … 用 --json 显示全部

    {1} lines, total {2}, funds {3}, accounts {4}
    {1} 行，总金额 {2}，基金支付 {3}，个人账户支付 {4}

    reversal {1}
    冲正 {1}

    settlement {1}
    结算 {1}

    invoice {1} {2}
    票据 {1} {2}

    agree
    一致

    differ
    不一致

    {1}: {2} settlements, total {3}
    {1}：{2} 笔结算，合计 {3}

    {1}: {2}: {3} stated, {4} found
    {1}：{2}：申报 {3}，实际 {4}

    not counted, of another insurance: {1}
    属于其他险种，未计入：{1}

    they would agree without one of these: {1}
    去掉以下任一笔即可一致：{1}

    named whom {1} concerns
    已登记 {1} 的归属

    Why the sealed content is opened, for the invoice's trail. (default: the command)
    打开密封内容的用途，记入票据轨迹。（默认：所用命令）

    Who opens it: a staff number or a desk, not a person's name. (default: the member)
    经办人：请填工号或岗位，不要填姓名。（默认：该成员）

    Who opens the sealed content is an event in the invoice's trail, with --purpose and --operator.
    谁打开密封内容，连同 --purpose 和 --operator，都是票据轨迹中的一个事件。

    OPENED FOR
    调阅用途

    Only the facts: leave the sealed content closed.
    只显示公开要素，不打开密封内容。

    the file of {1} opens and is this invoice's: keep it
    {1} 的文件可以打开，且属于该票据：无需拒收

    refused the file of {1}
    已拒收 {1} 的文件

    CODE
    票据代码

    NUMBER
    票据号码

    DATE
    开票日期

    YUAN
    金额（元）

    POSTED
    已入账

    REVERSED
    已冲红

    {1} in force with {2} yuan: complete, proven at {3}
    有效票据 {1} 张，共 {2} 元：没有遗漏，证明于{3}
    """
}
