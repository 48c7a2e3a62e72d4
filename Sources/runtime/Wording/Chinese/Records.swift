extension Chinese {
  /// Records of all kinds, and settlements.
  static let records = """
    'facts' cannot be read: {1}
    “facts”无法读取：{1}

    'facts' has no field '{1}'
    “facts”中没有字段“{1}”

    'facts' is no JSON object
    “facts”不是 JSON 对象

    '{1}' is unknown: use {2}
    未知字段“{1}”：请使用 {2}

    a record needs 'name' and 'facts'
    每条记录须有“name”和“facts”

    the line is no JSON object
    该行不是 JSON 对象

    RECORD
    记录

    compared {1} with {2}
    已核对 {1} 与 {2}

    complete, proven at {1}
    没有遗漏，证明于{1}

    invoice {1} and settlement {2}: {3}
    票据 {1} 与结算 {2}：{3}

    invoice {1}
    票据 {1}

    it reverses a settlement: use 'yilian settlement refund {1}'
    该文件为退费结算：请使用“yilian settlement refund {1}”

    name the file with the sums (3201), its insurance and its days
    请指定汇总文件（3201），其中须有险种和起止日期

    none of these files is about this kind of record
    这些文件中没有此类记录

    on the ledger already, proven at height {1}: {2} is {3}
    账本上已有此结果，证明于高度 {1}：{2} 为 {3}

    paid by fund
    统筹支付

    sealed content, opened with this member's own key, commitment checked:
    密封内容，已用本成员密钥打开并核对承诺：

    settlement
    结算

    the file does not say {1}
    文件未写明{1}

    the file does not say {1}: name it with {2}
    文件未写明{1}：请用 {2} 指定

    the file does not say 结算ID
    文件未写明结算ID

    the ledger has something else
    与账本不一致

    there is no {1}: its absence is proven at {2}
    没有{1}：其不存在证明于{2}

    they differ: {1}
    两者不一致：{1}

    {1} agrees
    {1} 一致

    {1} differs: {2}
    {1} 不一致：{2}

    {1} in force, in yuan: {2}
    有效 {1} 条，金额（元）：{2}

    {1} is a {2}
    {1} 为{2}

    {1} is {2}
    {1} 为 {2}

    {1} recorded, {2} already on the ledger, {3} refused
    已上链 {1} 条，此前已上链 {2} 条，被拒绝 {3} 条

    {1} were recorded without saying whom they concern, which takes the chain's index key: no \
    person's list has them until {2}
    {1} 条上链时未登记归属（需要本链的盲索引密钥）：在{2}之前，它们不会出现在任何人员的列表中

    'yilian keeper serve' or 'yilian invoice attribute' says so
    用“yilian keeper serve”或“yilian invoice attribute”登记归属

    'yilian {1} attribute' says so
    用“yilian {1} attribute”登记归属

    {1} settlements in force
    有效结算 {1} 笔

    {1} were refused: see the reasons
    {1} 条被拒绝：请查看其原因

    {1} yuan, {2} remain
    {1} 元，剩余 {2}

    {1}, version {2}
    {1}，第 {2} 版

    {1}, which was revoked or refunded
    {1}，已撤销或退费

    {1}: {2} stated, {3} on the ledger
    {1}：申报 {2}，账本 {3}

    --date is {1}: write the day as yyyymmdd
    --date 为 {1}：请按 yyyymmdd 书写日期

    --from is {1}: write the day as yyyymmdd
    --from 为 {1}：请按 yyyymmdd 书写日期

    CLASS
    类别

    ELIGIBLE
    范围内

    NAME
    名称

    above price limits
    超限价

    account
    账户

    added the tag
    已添加标识

    closed the account
    已注销账户

    confirmed {1} {2}
    已复核 {1} {2}

    ended the tag
    已取消标识

    ended {1} {2}
    已终止 {1} {2}

    first share of class B
    乙类先自付

    moved to enrolment {1}
    已转移至参保 {1}

    not in the catalogue
    目录外

    opened the account
    已开户

    published {1}
    已发布 {1}

    recorded the check: {1}
    已登记核验：{1}

    set {1} {2}
    已登记 {1} {2}

    the invoice has no breakdown (收费明细)
    该票据没有收费明细

    the policy pays
    政策支付

    there is no benefit {1} on {2}
    {2} 没有待遇 {1}

    within the scope
    政策范围内

    accounts on the list: {1}, complete, {2}
    名单上有 {1} 个账户：没有遗漏，{2}

    {1} has no code {2} on {3}: its absence is proven at {4}
    {1} 在 {3} 没有编码 {2}：其不存在证明于{4}

    {1} has what {2} entries say
    {1} 已包含 {2} 个条目的内容

    {1} is '{2}': use one of {3}
    {1} 为“{2}”：请使用 {3} 之一

    {1} codes
    {1} 个编码

    --category is '{1}': use insured, contribution, transfer, change or matter
    --category 为“{1}”：请使用 insured、contribution、transfer、change 或 matter

    an owner of the records does not release their keys
    有记录所有者拒绝释放密钥

    asked: authorisation {1}
    已申请：授权编号 {1}

    checked {1}
    已登记检测 {1}

    granted {1}
    已授权 {1}

    refused {1}
    已拒绝 {1}

    released keys for use {1}
    已为调阅 {1} 释放密钥

    revoked {1}
    已撤销 {1}

    the owners of the records have not answered use {1} yet: they run 'yilian authorisation serve'
    记录所有者尚未答复调阅 {1}：请其运行“yilian authorisation serve”

    authorisation {1} names no records: it is {2}, not granted
    授权 {1} 未列明任何记录：状态为 {2}，尚未同意

    the account has no {1} {2}
    该账户没有 {1} {2}

    approved {1}
    已审批 {1}

    PURPOSE
    用途

    USES
    调阅次数

    this person did not grant {1}
    授权 {1} 不是此人作出的

    --code is not of this chain: its codes begin {1}
    --code 不属于本链：本链的授权码以 {1} 开头

    the person has {1} such records, and a consent names 1 to 64: ask for other days, or use \
    --unnamed
    此人有 {1} 条此类记录，而一项授权可指定 1 至 64 条：请调整日期范围，或使用 --unnamed

    name the records to read, as KIND/NAME
    请以 KIND/NAME 的形式指定要调阅的记录

    chains {1} and {2} both record {3} {4}…: give each chain ranges of its own ('yilian \
    register list')
    链 {1} 与 {2} 都记录 {3} {4}…：请为每条链分配各自的号段（“yilian register list”）

    asked {1} to compare the check code
    已请 {1} 核对校验码

    {1} has not replied: it must run 'yilian keeper serve', or name another --keeper
    {1} 尚未答复：对方须运行“yilian keeper serve”，或用 --keeper 指定其他成员

    {1} cannot compare the check code yet: 'yilian invoice attribute' comes first
    {1} 暂时无法核对校验码：须先执行“yilian invoice attribute”

    {1} is not in force: it is {2}
    {1} 未生效：其状态为 {2}

    {1} ended on {2}, before {3}
    {1} 已于 {2} 失效，早于 {3}

    --give needs a kind, a prefix and an organisation
    --give 需要类别、前缀和机构

    accept {1} {2}… from chain {3}
    接受来自链 {3} 的 {1} {2}…

    replied to question {1}
    已答复询问 {1}

    the contract would accept it; nothing was submitted
    合约会接受此调用；未提交任何内容

    METHOD
    方法

    {1}, by another member
    {1}，须由另一成员办理

    FACT
    要素

    TYPE
    类型

    NAMESPACE
    命名空间

    REMEDY
    处理办法

    forwarded {1}
    已转发 {1}

    {1} is adopted already
    {1} 此前已接收

    no contents of {1} came from another chain
    {1} 没有来自其他链的内容

    adopted {1}
    已接收 {1}

    packet {1} brought no record: see 'yilian packet list'
    报文 {1} 未携带记录：请查看“yilian packet list”

    this was a rehearsal: nothing was submitted
    以上为预演：未提交任何内容

    a record has at most 4 files of 2 MiB each: divide it, or shrink them
    每条记录最多 4 个文件，每个不超过 2 MiB：请拆分记录或压缩文件

    forwarded from chain {1}
    转发自链 {1}

    its contents came in packet {1} and are not adopted yet
    其内容随报文 {1} 到达，尚未接收

    --forward needs a kind, a member, a region and a purpose
    --forward 需要类别、成员、地区和用途

    name the channel with --channel, and the recipient there with --to
    请用 --channel 指定通道，用 --to 指定对方链的接收方

    packet {1} brought no document for {2}: records open with 'show'
    报文 {1} 未携带发给 {2} 的文件：记录请用“show”打开

    wrote {1} bytes to {2}, commitment checked
    已将 {1} 字节写入 {2}，承诺值已核对

    it counts once another member runs 'account confirm'
    须由另一成员执行“account confirm”后方可生效

    {1} is {2}, with {3} documents
    {1} 记为 {2}，含 {3} 份文档

    documents of {1} are missing: import the folder that has them
    缺少 {1} 的文档：请导入存放这些文档的文件夹

    {1} is in no person's list until 'yilian archive attribute'
    执行“yilian archive attribute”之前，{1} 不在任何人的清单中

    AUTHORISATION
    授权编号

    {1} of {2} files, {3} a second, {4} s left
    {1}/{2} 个文件，每秒 {3} 个，还需 {4} 秒

    {1} and {2} both record {3} '{4}…': give each a range under registers in its file of \
    participants, with kind, prefix and organisation, and make the parts again
    {1} 与 {2} 都记录 {3}“{4}…”：请在各自参与方文件的 registers 中用 kind、prefix 和 organisation 指定号段，再重新生成各方文件

    on the ledger already: {1} at height {2}, transaction {3}, proven
    账本上已有：{1}，高度 {2}，交易 {3}，已证明

    'yilian {1} attribute' names the person now
    现在请用“yilian {1} attribute”归户

    {1}: the ledger has {2} from another file
    {1}：账本上已有来自另一文件的 {2}

    note
    提示

    {1} in force
    {1} 条有效

    given up
    已放弃

    this carrier cannot carry the content
    此承运方无法转送该内容

    releases
    允许出域
    """
}
