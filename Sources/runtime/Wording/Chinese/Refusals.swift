extension Chinese {
  /// What to do about refusals of the ledger and its contracts.
  static let refusals = """
    its last valid height has passed: sign it again with a later one
    交易的有效高度已过：请以更大的有效高度重新签名

    this member used the key for another transaction: choose a new key for new content
    该成员已将此幂等键用于另一笔交易：新内容请使用新的幂等键

    another call of this all-or-nothing transaction was refused: fix that one, submit all again
    这笔“全部或全不”交易中有另一个调用被拒绝：请修正该调用，再全部重新提交

    use the id of a member that is registered on this chain
    请使用已在本链登记的成员标识

    the member's validity has ended or not begun: renew it
    该成员的有效期已结束或尚未开始：请更新有效期

    a joint decision suspended the member: ask to be reinstated
    该成员已被联合决议停用：请申请恢复

    a joint decision suspended the member's organisation: ask to be reinstated
    该成员所属机构已被联合决议停用：请申请恢复

    choose a last height at most {1} blocks after the newest
    有效高度最多比最新区块高 {1} 个区块：请重新选择

    sign the transaction id with the member's registered key
    请用该成员已登记的密钥对交易标识签名

    ask for one of the roles that this method needs
    请申请此方法所需的角色之一

    a joint decision lets only some call this method: see governance.permissions/current
    联合决议限制了此方法的调用者：见 governance.permissions/current

    a member acts only for its own administrative region
    成员只能在本行政区划内操作

    only the organisation named speaks for these names: 'yilian register list' shows all
    该号段只能由所示机构操作：用“yilian register list”查看全部号段

    a joint decision must annul the record first: 'yilian governance propose --annul'
    须先由联合决议作废该记录：“yilian governance propose --annul”

    see the node's API description for the contracts of this chain
    本链的合约见节点的接口说明

    see the contract's README for its methods
    该合约的方法见其 README

    encode the method's argument message canonically and without unknown fields
    请按规范编码该方法的参数消息，不得有未知字段

    the asset has reached a bound: see the contract's limits
    该资产已达到上限：见该合约的限制

    try again in a later block: the block's checks of signatures are used up
    本区块的验签次数已用完：请在后面的区块中重试

    try again in a later block: calls about many records have used up this one
    涉及大量记录的调用已用完本区块的额度：请在后面的区块中重试

    check the record's name, or ask its owner for the right to read it
    请核对记录名称，或向记录的保管方申请查看权限

    call 'authorisation.use' first, and name the use in the question
    请先调用 authorisation.use，并在查询中写明该次调阅

    call 'authorisation.use' for this record: a use is one member's, for a day
    请为此记录调用 authorisation.use：一次调阅只属于一个成员，一天内有效

    correct the field as docs/spec/16-governance.md describes it
    请按 docs/spec/16-governance.md 更正该字段

    the node, organisation or member exists: choose another name
    该节点、机构或成员已存在：请换用其他名称

    name a node, organisation or member of the registry as it is now
    请使用注册表中现有的节点、机构或成员

    nothing to do: the registry is like this already
    无需操作：注册表已是如此

    another node has this key: make a new one
    另一个节点正在使用该密钥：请创建新密钥

    a chain has 1 to 31 validators
    一条链须有 1 至 31 个验证节点

    change so many validators in steps: one proposal, then the next once its epoch has begun
    请分步变更这么多验证节点：先提交一个提案，待其任期开始后再提交下一个

    one organisation must stay to decide: reinstate another first
    至少须保留一个机构来作出决议：请先恢复另一个机构

    the version of the rules rises by one at a time and never falls
    规则版本每次只能提高一个，且不能降低

    where invoices are recorded stays for good: give a longer prefix to the other chain
    票据号段的记录链一经确定不再改变：请将更长的前缀分配给另一条链

    a method reads only assets it declares: {1}
    方法只能读取其声明的资产：{1}

    the value of {1} was written by this contract: {2}
    {1} 的值应由本合约写入：{2}

    the value of {1} was written by the registry: {2}
    {1} 的值应由注册表写入：{2}

    {1}, which is given to nobody
    {1}，尚未分配给任何机构

    {1}, which chain {2} records
    {1}，由链 {2} 记录

    a method appends only to assets it declares: {1}
    方法只能写入其声明的资产：{1}

    a call within a call brings no assets or checks of its own
    调用中的调用不能自带资产或验签次数

    a program executes blocks only under rules that it has
    程序只能按其支持的规则执行区块

    another proposal has or had this id: look at it, and choose another id if yours differs
    此标识已被另一提案使用：请先查看；如果内容不同，请换用其他标识

    nothing to do: your organisation proposed the same
    无需操作：贵机构已提出相同的提案

    wait until one of your organisation's open proposals is decided, or withdraw one
    请等待贵机构的某个提案作出决定，或撤回一个提案

    check the proposal's id
    请检查提案标识

    the proposal was decided, rejected or withdrawn: make a new one
    该提案已决定、被否决或已撤回：请重新提案

    the proposal's deadline has passed: make a new one
    该提案的截止时间已过：请重新提案

    choose a deadline after the block's time and within 366 days
    截止时间须晚于区块时间，且在 366 天以内

    repeat exactly the changes of the proposal that the vote is about
    请原样给出所表决提案的各项变更

    nothing to do: the member named voted so for the organisation
    无需操作：所示成员已代表该机构投出相同的票

    an organisation votes once: the member named gave its other answer
    每个机构只能投一次票：所示成员已投出相反的票

    only a governor of the proposing organisation withdraws
    只有提案机构的治理代表可以撤回提案

    nothing to do: the proposal is withdrawn
    无需操作：提案已撤回

    vote again once the next epoch has begun: too much waits for it
    等待生效的决议过多：请在下一任期开始后再投票

    an honest validator may sign both: report two votes of one signer that exclude each other
    诚实的验证节点也可能同时签署这两者：请举报同一签署者相互矛盾的两张投票

    the ledger has the keys of the running epoch only: nothing is kept of votes of another
    账本只保存当前任期的密钥：不保存其他任期的投票

    both votes must carry the validator's signature for this chain: this proves nothing
    两张投票都须有该验证节点在本链的签名：目前不能证明任何事项

    nothing to do: a lie of this validator in this epoch is in governance.evidence/current
    无需操作：该验证节点在此任期的作恶行为已记录在 governance.evidence/current

    the registry was written by genesis and its epochs: {1}
    注册表应由创世文件及各任期写入：{1}

    {1}, the chain is in {2}
    {1}，而本链处于 {2}

    {1} of epoch {2}, view {3}
    任期 {2} 视图 {3} 的 {1}

    the registry was written by genesis and its epochs
    注册表应由创世文件及各任期写入

    the registry has keys of its suite: {1}
    注册表中应为其密码套件的密钥：{1}

    {1}, the record has {2} contents
    {1}，而该记录有 {2} 份内容

    correct the field as the contract's README describes it
    请按该合约的 README 更正该字段

    nothing to do: the same record with the same content is on the ledger
    无需操作：内容相同的同一记录已在账本上

    a record of this name but with other content is on the ledger: compare them
    账本上已有名称相同但内容不同的记录：请核对两者

    record it first, or check its name
    请先将其上链，或检查其名称

    record the blue invoice that this red one reverses first
    请先将此红票所冲销的蓝票上链

    a red invoice reverses a blue one, not another red one
    红票只能冲销蓝票，不能冲销另一张红票

    a red invoice only reverses another: use the blue one's code and number
    红票仅用于冲销：请使用蓝票的代码和号码

    a blue invoice is reversed once: the value names its red one
    一张蓝票只能冲红一次：所示值为其红票

    a red invoice has exactly the negated amount of its blue one
    红票金额须与蓝票金额正负相反、数值相等

    only the institution that issued the blue one reverses it
    只有开具蓝票的医疗机构可以冲红

    a red invoice names the payer of its blue one
    红票的交款人须与蓝票一致

    a red invoice has the owner of its blue one
    红票的所有者须与蓝票一致

    the invoice is reversed and can no longer be used
    该票据已冲红，不能再使用

    the unit named must revoke its posting first
    须先由所示单位撤销其入账

    the whole amount is reimbursed already: see the invoice's trail
    该票据已全额报销：请查看票据轨迹

    post at most what is left of the invoice's amount
    入账金额不得超过票据的剩余金额

    this unit posted another amount under this id: compare your voucher with the invoice's trail
    本单位已用此凭证号入账另一金额：请将凭证与票据轨迹核对

    nothing to do: this unit posted this amount under this id
    无需操作：本单位已用此凭证号入账相同金额

    only the unit that posted revokes a posting, by its posting id
    只有入账的单位可以按其凭证号撤销入账

    ask the organisation named to unlock it, or wait until the lock expires
    请所示机构解锁，或等待锁定到期

    there is no lock to release: it was never set, released or has expired
    没有可解除的锁定：从未锁定、已解除或已到期

    choose an expiry after the block's time and within 7 days
    到期时间须晚于区块时间，且在 7 天以内

    your organisation holds an invoice for 30 days in all: post it, or let others use it
    贵机构对一张票据的锁定累计不得超过 30 天：请入账，或让其他机构使用

    the invoice was exchanged for the paper invoice named
    该票据已换开为所示的纸质票据

    only the record's owner may do this
    只有该记录的所有者可以执行此操作

    the owner reads the record already: name another member
    所有者本来就可以阅读该记录：请指定其他成员

    nothing to do: the member may read it
    无需操作：该成员已可阅读

    ask the record's owner for the right to read it
    请向该记录的所有者申请阅读授权

    wrap the data key to the recipient's registered sealing key
    请用接收者已登记的加密密钥封装数据密钥

    seal the content and attach the ciphertext that the call names
    请密封内容，并附上调用中所指的密文

    wait until the packet named is acknowledged or compensated
    请等待所示报文得到确认或补偿

    only the chain that recorded the invoice changes this: send it a packet if you are on \
    another
    只有记录该票据的链可以更改：如在另一条链，请向记录链发送报文

    {1}, the blue one has {2}
    {1}，而蓝票为 {2}

    {1}, the block has {2}
    {1}，而区块为 {2}

    {1} ms in all
    累计 {1} 毫秒

    {1}, {2} remain of {3}
    {1}，而总额 {3} 中仅剩 {2}

    this chain
    本链

    {1}, the lock has {2}
    {1}，而锁定为 {2}

    as it must be
    符合要求的值

    nothing is proven of a place without a chain: its gateway member deposits and settles
    没有链的接入系统无法提供证明：由其网关成员存入和办结

    bring the other chain's proof: a member's word is not enough
    请提供对端链的证明：仅凭成员的陈述不够

    only the member that the value names speaks for the place
    只有所示成员可以代表该接入系统

    another document of this id became the packet that the value names: use an id of its own
    同一标识的另一文档已成为所示报文：请使用自己的标识

    the packet has another outcome already: the value is its state
    该报文已有其他处理结果：所示值为其状态

    {1}, the newest is {2}
    {1}，而最新的为 {2}

    {1}, newest header of {2}
    {1}，而 {2} 的最新区块头

    the header was read before it was kept: {1}
    区块头在保存之前应已读取：{1}

    the validators were read before they were kept: {1}
    验证节点在保存之前应已读取：{1}

    the registry keeps no chain of suite {1}
    注册表不保存密码套件为 {1} 的链

    {1}, for this body it is {2}
    {1}，而此正文对应 {2}

    the packet has no content
    该报文没有内容

    correct the field as docs/spec/20-relay.md describes it
    请按 docs/spec/20-relay.md 更正该字段

    a joint decision must trust the chain first
    须先由联合决议信任该链

    the trust in that chain was renewed: name its record's revision
    对该链的信任已更新：请使用其记录中的信任版本

    the other chain finalised headers that exclude each other: a joint decision must trust it \
    again
    对端链产生了相互矛盾的终局区块头：须由联合决议重新信任

    no header came within the trusting period: renew the trust by a joint decision
    信任期内没有收到区块头：请以联合决议重新信任

    nothing to do: the header is known
    无需操作：该区块头已知

    submit the header first
    请先提交该区块头

    submit a header of the newest epoch known, or what leads on from it
    请提交已知最新任期的区块头，或由其延续的任期链接

    fetch header, certificate and proof from an honest node: the value says which rule of \
    docs/spec/05-proofs.md failed
    请从诚实的节点获取区块头、证书和证明：所示值为未满足的 docs/spec/05-proofs.md 规则

    wait until this chain's clock is near the header's; if the header is not after the time \
    that the decision names, renew the trust in that chain
    请等到本链时钟接近该区块头的时间；如果区块头不晚于决议所示时间，请重新信任该链

    a joint decision must open the channel first
    须先由联合决议开通该通道

    a joint decision closed the channel: what is under way is settled
    该通道已由联合决议关闭：在途报文仍会办结

    the channel does not lead from or to this chain: see its terms
    该通道不是从本链出发，也不通往本链：见其条款

    the packet is of another channel: name that one
    该报文属于另一通道：请指定该通道

    write packets of the version that this chain reads
    请使用本链可读取的报文版本

    use a message type that the channel's terms name
    请使用通道条款中列出的报文类型

    choose a timeout after the times of both chains, no longer than the channel's terms allow
    超时时间须晚于两条链的时间，且不超过通道条款的限制

    wait until packets of the channel are settled
    请等待该通道的报文办结

    the packet that the value names has used this key: see its outcome
    所示报文已使用此业务唯一键：请查看其处理结果

    attach the ciphertext that the call names, its key wrapped to the sealing key of each \
    carrier, or of the recipient where it arrives; nothing to a packet without content
    请附上调用中所指的密文，其密钥须封装给每个传送者的加密密钥（在目标链上为接收者的加密密钥）；\
    无内容的报文不附密文

    bring the records of all routers that re-encrypted the content, from its source to its \
    recipient; each must begin with the result of the one before
    请提供从来源到接收者的全部重新加密记录；每条记录须从前一条的结果开始

    nothing to do: the packet was received or skipped
    无需操作：该报文已接收或已跳过

    bring the packet with the sequence named first
    请先送来所示序号的报文

    the timeout has passed: skip the packet and time it out at its source, or let it lapse if \
    it was received
    已超时：请跳过该报文并在来源链上作超时处理；如果已接收，则使其失效

    the packet can still be received, or decided by its recipient
    该报文仍可被接收，或由接收者决定

    name a packet that was sent from here, or received here to be decided
    请指定从本链发送的报文，或在本链接收并待决定的报文

    wait until the packet's recipient decides, or let it lapse there after its timeout
    请等待报文接收者决定，或在超时后于对端使其失效

    nothing to do: the packet's outcome is final
    无需操作：该报文的处理结果已确定

    only the member that the value names may decide
    只有所示成员可以决定

    bring the record as the router that the value names signed it
    请提供由所示路由签名的原始记录

    nothing to do: the router that the value names is blamed already
    无需操作：所示路由已被归责

    this channel has reached its limit of recorded faults: open one with other routers
    该通道的归责记录已达上限：请使用其他路由另开通道

    state who submits it here, and the keys with which both chains have registered the members
    请给出在本链提交的成员，以及双方在两条链上登记的密钥

    sign the statement's bytes with both keys, each in the suite of its own chain
    请用两把密钥对身份声明的字节签名，每把密钥使用其所在链的密码套件

    sign a statement with a version above the one that the value names
    请签署版本高于所示版本的身份声明

    prove the key against a header that is not an hour older than the newest one known here
    证明密钥所用的区块头，不得比本链已知的最新区块头早一小时以上

    use the version after the one that the value names
    请使用所示版本的下一个版本

    nothing to do: no statement about this member is in force
    无需操作：没有关于该成员的有效身份声明

    nothing to do: the value is the packet's state
    无需操作：所示值为该报文的状态

    this is about another packet: name the one that was sent
    这是关于另一报文的内容：请指定所发送的报文

    name a header at or after the timeout, and one that has executed it: wait for the other \
    chain
    请使用不早于超时时间、且已执行到该时间的区块头：请等待对端链

    of key {1}
    密钥 {1} 的

    {1} is neither {2} nor its organisation's governor
    {1} 既不是 {2}，也不是其机构的治理代表

    a message of this type carries a document: seal it into the packet
    此类报文须携带文档：请将其密封到报文中

    give the facts of the invoice as this chain has recorded them
    请按本链的记录给出该票据的公开要素

    nothing to do: the destination has this version or a newer one
    无需操作：目标链已有此版本或更新的版本

    another chain keeps something under this key: choose a key of your own
    另一条链已在此键下保存内容：请使用自己的键

    there is no such document to revoke
    没有可撤销的此文档

    a settlement of this id was uploaded: upload the next one
    该标识的结算已上传：请上传下一笔

    no settlement of this id is uploaded and in force
    没有该标识的有效结算

    a member acts for its own organisation: name that as the unit
    成员只能代表所属机构操作：请以该机构为单位

    contents leave their chain by their owner's will, or on a ground in the channel's terms: \
    have one decided there
    内容出域须经所有者同意，或依据通道条款中的放行依据：请在那里作出决议

    ask the chain that recorded the invoice to share it first
    请先向记录该票据的链请求共享

    call a method that statements of identity can name
    请调用身份声明可以列出的方法

    have the sender recognised there as the packet's recipient, with the keys that both have, \
    before it sends
    发送之前，请先让发送者在对端以双方现有的密钥互认为报文的接收者

    sign a newer statement whose scope names the method
    请签署新的身份声明，其授权范围须包含该方法

    use the version or number after the newest
    请使用最新版本或编号的下一个

    only a member with the chain's index key who may read the record says whom it concerns
    只有持有本链盲索引密钥且可阅读该记录的成员（归户人）才能登记其归属

    a member with the chain's index key says first whom it concerns: 'yilian invoice attribute'
    请先由持有本链盲索引密钥的成员登记其归属：“yilian invoice attribute”

    use 'organisation', or the name of a kind of record in lower case
    请使用“organisation”，或小写的记录类别名称

    another member than the one named must do this
    须由所示成员以外的另一成员办理

    a new version concerns whom the record concerns: leave them out
    新版本沿用原记录的归属：请不要填写归属

    neither names the other, or the settlement has the invoice named: link what belongs together
    两者均未载明对方，或该结算已关联所示票据：请关联相互对应的结算与票据

    the record has the status named, in which this cannot be done
    记录处于所示状态，不能办理此项

    the record was changed since: look at it again, then decide
    记录此后已变更：请重新查看后再决定

    the settlement named was revoked or refunded: reverse the invoice, and issue a new one
    所示结算已撤销或退费：请冲红该票据并重新开具

    the shares of fund, account, cash and others do not make the total: correct the amounts
    基金、账户、现金与其他支付之和不等于总金额：请更正金额

    the unit named has reimbursed a part of its invoice: have it revoke the posting first
    所示单位已就其票据入账：请先由其撤销入账

    the pooled fund {1}
    统筹基金 {1}

    {1}, it is {2}
    {1}，当前为 {2}

    {1}, the shares make {2}
    {1}，各项支付之和为 {2}

    a later term of the code begins within this one: end it before
    该编码的后一条目在此期间内开始：请在其之前截止

    a period ends on the day on which it begins or later
    截止日期不得早于开始日期

    an approved rule or plan does not change: publish a new one
    已审核的规则或方案不能更改：请发布新的

    an institution is chosen once a month: choose again next month
    定点机构每月只能选择一次：请下月再选

    another account has this tag: end it there first
    该标识属于另一账户：请先在原账户取消

    end the standing named first
    请先终止所示登记

    enrolment in {1}
    险种 {1} 的参保

    nobody is on the black and the white list: end the other entry first
    不能同时在黑名单和白名单上：请先解除另一名单

    the account has 16 of this kind: end one first
    该账户已有 16 项此类登记：请先终止一项

    the account has no standing of this kind, number and status
    该账户没有此类别、编号和状态的登记

    the new place proposes its enrolment first: 'setStanding'
    请先由新参保地登记参保：“setStanding”

    the person is enrolled in this insurance: use 'moveEnrolment'
    此人已参加该险种：请使用“moveEnrolment”

    {1}, the next begins on {2}
    {1}，下一条目于 {2} 开始

    check the person's identity for this authorisation first: it is good for ten minutes
    请先为此授权核验本人身份：核验十分钟内有效

    how a matter was handled is said of business archives, and only of these
    办理情况仅用于业务档案，且业务档案必须填写

    it is not in force, or no longer: ask the person again
    该授权未生效或已失效：请重新征求本人同意

    it was used as often as the person allowed: ask again
    该授权已达到本人允许的调阅次数：请重新申请

    nobody waits for these keys: the use is answered or a day old
    无人等待这些密钥：该调阅已答复或已过一天

    the person did not consent to the record named
    本人未同意调阅所示记录

    a publication keeps the sort named: publish a new one
    公布件的类别不变：请另行发布新的公布件

    a packet has room for 2 MiB: make several records of these files
    每个报文最多 2 MiB：请将这些文件分为多条记录

    install a newer release of this program
    请安装本程序的新版本

    use a namespace that /v1/contracts lists
    请使用 /v1/contracts 列出的命名空间

    ask /v1/assets for the value's bytes
    请通过 /v1/assets 获取该值的原始字节

    a code is good for one request within five minutes: ask the person for a new one
    授权码仅限五分钟内申请一次：请本人重新出示

    the request has another person's code: ask with a new one
    申请所用的授权码属于他人：请凭新码重新申请

    another reviewer of the custodian must approve it first
    须先由保管单位的另一审核岗审批

    the registrar of the person's account decides this, or a reviewer of the custodian
    须由本人账户的登记机构或保管单位的审核岗决定

    this packet did not bring the record's present contents: 'show' names the one that did
    该记录的现有内容并非来自此报文：“show”会显示对应的报文

    the archive is damaged ({1}): keep the data directory, and take archive out of node.json; \
    other nodes then serve the old content
    归档已损坏（{1}）：请保留数据目录，并从 node.json 中删除 archive；较早的内容将由其他节点提供

    a request ends after {1} calls or {2} transactions without a valid signature: resend this one
    一个请求在 {1} 个调用或 {2} 笔签名无效的交易之后不再处理：请重新发送此交易

    send a Submissions message with 1 to {1} transactions
    请发送包含 1 至 {1} 笔交易的 Submissions 消息
    """
}
