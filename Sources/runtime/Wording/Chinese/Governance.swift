extension Chinese {
  /// Joint decisions.
  static let governance = """
    {1} needs a name and a key: {2}
    {1} 需要名称和密钥：{2}

    {1} needs two values: {2}
    {1} 需要两个值：{2}

    '{1}' is neither a key file nor a key in hexadecimal digits
    “{1}”既不是密钥文件，也不是十六进制密钥

    '{1}' is not a signing key of suite {2}
    “{1}”不是密码套件 {2} 的签名密钥

    --trust-certificate needs a name, a file, how invoices begin, and their issuer or 'any'
    --trust-certificate 需要名称、文件、票据号段的开头，以及开票单位代码或 any

    {1} has {2} certificates: use one
    {1} 中有 {2} 个证书：只能有一个

    --set is '{1}': use NAME=NUMBER with a number of 1 or more
    --set 为“{1}”：请使用 NAME=NUMBER，数值不小于 1

    --set names '{1}': use heartbeat_ms, block_calls, block_bytes, pool_transactions_per_member \
    or pool_bytes_per_member
    --set 中的“{1}”未知：请使用 heartbeat_ms、block_calls、block_bytes、\
    pool_transactions_per_member 或 pool_bytes_per_member

    {1} is not {"changes": [...]} in protobuf JSON: {2}
    {1} 不是 protobuf JSON 格式的 {"changes": [...]}：{2}

    no member with a key in {1} is a governor
    {1} 中没有治理代表的密钥

    {1} proposals named {2} were not approved: use 'yilian governance propose'
    名为 {2} 的 {1} 个提案均未通过：请使用“yilian governance propose”

    {1} proposed {2} at height {3}, proven
    {1} 已发起提案 {2}，高度 {3}，已证明

    {1} voted yes on {2} for {3} at height {4}, proven
    {1} 代表 {3} 对提案 {2} 投了赞成票，高度 {4}，已证明

    {1} is in force, proven at height {2}
    {1} 已生效，证明于高度 {2}

    {1} could not take effect: {2}
    {1} 无法生效：{2}

    {1} is {2}: {3}
    {1} 的状态为“{2}”：{3}

    {1} is approved and not in force yet: see 'yilian governance show {2}'
    {1} 已通过但尚未生效：请查看“yilian governance show {2}”

    decisions wait for the next epoch: see 'yilian governance pending'
    有决议在等待下一任期：请查看“yilian governance pending”

    proposal {1} is open with other changes: see 'yilian governance show {2}', and vote with \
    'yilian governance vote {3}'
    提案 {1} 正在表决，但变更内容不同：请用“yilian governance show {2}”查看，并用“yilian \
    governance vote {3}”投票

    {1} of {2} organisations in favour, {3} needed
    {2} 个机构中 {1} 个赞成，需要 {3} 个

    not decided: {1}; not voted: {2}. Each of them votes with this command as its own governor, \
    or with 'yilian governance vote {3} yes'
    尚未通过：{1}；未投票的机构：{2}。各机构由自己的治理代表运行本命令，或用“yilian governance \
    vote {3} yes”投票

    suspended
    已停用

    active
    正常

    not valid
    不在有效期

    ORGANISATION
    机构

    ROLES
    角色

    REGION
    行政区划

    INDEX KEY
    盲索引密钥

    STATUS
    状态

    everywhere
    不限地区

    no proposal is open
    没有表决中的提案

    PROPOSAL
    提案

    UNTIL
    截止时间

    IN FAVOUR
    赞成

    NOT VOTED
    未投票

    CHANGES
    变更

    {1}, {2} needed
    {1}，需要 {2}

    state of height {1}, header {2}
    高度 {1} 的状态，区块头 {2}

    --replace-member-key needs a member and a key file
    --replace-member-key 需要成员和密钥文件

    {1} is of suite {2}, not {3}
    {1} 属于密码套件 {2}，而不是 {3}

    {1} does not have the chain's index key
    {1} 没有本链的盲索引密钥

    the proposer does not have the chain's index key: name the key file of a member who has it \
    with --index-key-from, or create the key with --new-index-key if nobody has it yet
    提案者没有本链的盲索引密钥：请用 --index-key-from 指定持有者的密钥文件；如果尚无人持有，请用\
     --new-index-key 新建

    {1} does not describe a member: it needs "organisation", "roles" and "key" ({2})
    {1} 没有正确描述成员：需要 "organisation"、"roles" 和 "key"（{2}）

    {1} has the field '{2}': use {3}
    {1} 中有未知字段“{2}”：请使用 {3}

    the keys of {1} are of suite {2}, the chain's is {3}
    {1} 的密钥属于密码套件 {2}，而本链使用 {3}

    open
    表决中

    approved
    已通过

    applied
    已生效

    rejected
    已否决

    withdrawn
    已撤回

    impossible
    无法生效

    expired
    已过期

    {1}: {2} is '{3}'
    {1}：{2} 为“{3}”

    {1} in favour, {2} against
    {1} 票赞成，{2} 票反对

    proposal
    提案

    status
    状态

    {1}, decided at height {2}
    {1}，决定于高度 {2}

    obstacle
    障碍

    proposer
    提案者

    reason
    理由

    deadline
    截止时间

    changes
    变更

    votes
    投票

    yes from {1}, by {2}
    赞成：{1}，由 {2} 投出

    no from {1}, by {2}
    反对：{1}，由 {2} 投出

    count
    计票

    --deadline is {1}: use 1 to 8784 hours (366 days)
    --deadline 为 {1}：请使用 1 至 8784 小时（366 天）

    name at least one change: see 'yilian governance propose --help'
    请至少给出一项变更：见“yilian governance propose --help”

    proposed {1}
    已发起提案 {1}

    withdrew {1}
    已撤回 {1}

    KIND
    类别

    NAMES
    号段

    RECORDED ON
    记录于

    all others
    其余全部

    chain {1}
    链 {1}

    no validator is proven to have lied
    没有验证节点被证明作恶

    VALIDATOR
    验证节点

    EPOCH
    任期

    VIEW
    视图

    SIGNED
    签署内容

    REPORTED
    举报时间

    BY
    操作者

    complete in the {1}
    完整，{1}

    validator
    验证节点

    observer
    观察节点

    ROLE
    角色

    KEY
    密钥

    epoch {1}, {2}
    任期 {1}，{2}

    DECIDED
    决定于高度

    CHANGE
    变更

    no decision waits
    没有等待生效的决议

    warning: no node with the new key of {1} is linked yet: until one runs, the chain tolerates \
    fewer faults
    警告：使用 {1} 新密钥的节点尚未连接：在它运行之前，链能容忍的故障较少

    no node with the new key of {1} is linked; without it, the chain stops when the decision \
    takes effect: {2} of {3} validators must vote
    使用 {1} 新密钥的节点尚未连接；没有它，决议生效时链会停止出块：{3} 个验证节点中须有 {2} 个投\
    票

    {1}. Add the node as an observer first (--add-observer), or use --force and start it with \
    that key at once
    {1}。请先将其添加为观察节点（--add-observer），或使用 --force 并立即用该密钥启动节点

    warning: {1}
    警告：{1}

    voted yes on {1}
    已对 {1} 投赞成票

    voted no on {1}
    已对 {1} 投反对票

    {1} knows the rules up to version {2}, not version {3}: first install a newer release on \
    every node ('yilian network status' shows what each has)
    {1} 支持的规则最高为版本 {2}，不支持版本 {3}：请先在每个节点上安装新版本（“yilian network \
    status”显示各节点的版本）

    there is no proposal {1}: its absence is proven at {2}
    没有提案 {1}：已由{2}的状态证明

    add validator {1}
    添加验证节点 {1}

    remove validator {1}
    移除验证节点 {1}

    replace the key of validator {1}
    更换验证节点 {1} 的密钥

    add observer {1}
    添加观察节点 {1}

    remove observer {1}
    移除观察节点 {1}

    add organisation {1}, '{2}', {3}
    添加机构 {1}“{2}”，{3}

    suspend organisation {1}
    停用机构 {1}

    reinstate organisation {1}
    恢复机构 {1}

    add member {1}
    添加成员 {1}

    suspend member {1}
    停用成员 {1}

    reinstate member {1}
    恢复成员 {1}

    replace keys of member {1}: {2}
    更换成员 {1} 的密钥：{2}

    none
    无

    set roles of member {1} to {2}
    将成员 {1} 的角色设为 {2}

    set {1}
    设置 {1}

    lift the restriction of {1}.{2}
    取消对 {1}.{2} 的权限限制

    any
    任意

    restrict {1}.{2} to roles {3} of organisations {4}
    限制 {1}.{2} 的调用者：角色 {3}，机构 {4}

    trust chain {1}
    信任链 {1}

    close channel {1}
    关闭通道 {1}

    open channel {1}
    开通通道 {1}

    trust certificate {1} of {2} on invoices {3}… of {4}
    对{4}开具的票据 {3}…，信任 {2} 的证书 {1}

    any issuer
    任何单位

    issuer {1}
    单位 {1}

    no longer trust certificate {1}
    不再信任证书 {1}

    annul {1}
    作废 {1}

    nothing
    无

    let {1} act for {2} {3}
    由 {1} 代行 {2} {3} 的职责

    all other invoices
    其余全部票据

    invoices {1}…
    号段 {1}… 的票据

    let {1} record {2}
    由 {1} 记录{2}

    accept {1} from chain {2}
    接受{1}，来自链 {2}

    accept {1} from chain {2}; {3} acts for them here
    接受{1}，来自链 {2}；在本链由 {3} 代为处理

    {1}, key {2}
    {1}，密钥 {2}

    signing key {1}
    签名密钥 {1}

    sealing key {1}
    加密密钥 {1}

    {1}, organisation {2}
    {1}，机构 {2}

    roles {1}
    角色 {1}

    valid from the start
    自始有效

    valid from {1}
    自 {1} 起有效

    without an end
    无截止期限

    until {1}
    至 {1}

    id {1}
    标识 {1}

    suite {1}
    密码套件 {1}

    header format {1}
    区块头格式 {1}

    revision {1}
    信任版本 {1}

    from epoch {1} after height {2} of {3}
    自任期 {1} 起，高度 {2}（{3}）之后

    trusted for {1} ms
    信任期 {1} 毫秒

    validators: {1}
    验证节点：{1}

    {1} from chain {2} to {3}
    {1}，从链 {2} 到 {3}

    messages {1}
    报文类型 {1}

    window {1}
    窗口 {1}

    packets time out after {1} ms at most
    报文最长 {1} 毫秒后超时

    contents leave only by their owners' will
    内容仅在所有者同意时出域

    released without their owners: {1}
    无需所有者同意即可放行：{1}

    to the system {1} without a chain, for which {2} acts here
    通往无链系统 {1}，在本链由 {2} 代表

    content between routers in {1}
    路由之间的内容用 {1} 加密

    nobody
    无

    opened here by {1}
    在本链由 {1} 开启

    no routers there
    对端没有路由

    routers there: {1}
    对端路由：{1}

    {1}, {2}, to {3} for the purpose {4}
    {1}，{2}，提供给 {3}，用途 {4}

    {1}, signing key {2}, sealing key {3}
    {1}，签名密钥 {2}，加密密钥 {3}

    region {1}
    行政区划 {1}

    no index key
    无盲索引密钥

    index key {1}
    盲索引密钥 {1}

    '{1}', SHA-256 {2}
    “{1}”，SHA-256 {2}

    an unnamed signer, SHA-256 {1}
    未具名的签名者，SHA-256 {1}

    {1} members have the index key: use --replace-index-key
    已有 {1} 个成员持有盲索引密钥：请使用 --replace-index-key

    the chain has had {1} index keys, and can have no more
    本链已用过 {1} 个盲索引密钥，不能再更换

    with the index key that is proposed, {1} would not find what was recorded before: vote no, and \
    ask who proposed it
    用提案中的盲索引密钥，{1} 将找不到以前的记录：请投反对票，并询问提案者

    replace the index key by number {1}, for {2}
    更换为第 {1} 个盲索引密钥，持有者：{2}
    """
}
