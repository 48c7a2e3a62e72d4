extension Chinese {
  /// What commands about joint decisions do, with their options.
  static let usageOfGovernance = """
    NAME KEY: a new validator; KEY is a key file or hexadecimal digits.
    NAME KEY：新的验证节点；KEY 为密钥文件或十六进制数字

    NAME of a validator.
    NAME：要移除的验证节点

    NAME KEY: a validator's new key.
    NAME KEY：验证节点的新密钥

    NAME KEY: a node that follows without a vote.
    NAME KEY：只同步、不投票的节点

    NAME of an observer.
    NAME：要移除的观察节点

    ID of a new organisation.
    ID：新机构的标识

    The new organisation's name (its id without this).
    新机构的名称（默认为其标识）

    The new organisation's region: six digits, or nothing for everywhere.
    新机构的行政区划：六位数字；不填表示不限地区

    ORGANISATION whose members may no longer act.
    ORGANISATION：停用该机构，其成员不能再操作

    ORGANISATION whose members may act again.
    ORGANISATION：恢复该机构，其成员可重新操作

    MEMBER who may no longer act.
    MEMBER：停用该成员

    MEMBER who may act again.
    MEMBER：恢复该成员

    MEMBER ROLE...: the member's new roles.
    MEMBER ROLE...：该成员的新角色

    NAME=VALUE of a setting, e.g. heartbeat_ms=5000.
    NAME=VALUE：链参数，例如 heartbeat_ms=5000

    VERSION of the chain's rules: the next after the one in force.
    VERSION：链规则的版本，只能是现行版本的下一个

    NAME FILE PREFIX ISSUER: a certificate whose signatures are trusted on e-invoices whose \
    CODE:NUMBER begins with PREFIX. ISSUER is the code of the issuer, or 'any' for a supervisor.
    NAME FILE PREFIX ISSUER：证书；对 CODE:NUMBER 以 PREFIX 开头的电子票据，由它作出的签名受信任。ISSUER 为开票单位代码，\
    监管部门用 any

    NAME of a certificate that is no longer trusted.
    NAME：不再信任的证书

    PREFIX ORGANISATION: it records the invoices whose CODE:NUMBER begins with PREFIX.
    PREFIX ORGANISATION：由该机构记录“代码：号码”以 PREFIX 开头的票据

    ORGANISATION SUCCESSOR: the successor acts for an organisation that cannot.
    ORGANISATION SUCCESSOR：由后继机构代替无法操作的机构

    RECORD to annul because it is wrong, e.g. invoice/CODE:NUMBER.
    RECORD：要作废的错误记录，例如 invoice/CODE:NUMBER

    Proposes changes of the registry and votes on them; shows what was decided.
    对注册表的变更发起提案并表决；查看决议结果

    Lists all members with their organisations and roles, proven.
    列出所有成员及其机构和角色，附证明

    Lists the open proposals with their votes, proven.
    列出表决中的提案及其投票情况，附证明

    FILE.json: {"organisation", "roles", "region", "key": key file, "indexKey": true}. With the \
    index key, the member can record invoices.
    FILE.json：{"organisation", "roles", "region", "key": "密钥文件", "indexKey": true}。有盲索\
    引密钥的成员可以记录票据。

    MEMBER FILE: the member's new key file, or what 'yilian key show --json' prints of it.
    MEMBER FILE：该成员的新密钥文件，或“yilian key show --json”对其输出的内容

    MEMBER...: members who receive the chain's index key.
    MEMBER...：获得本链盲索引密钥的成员

    Key file of a member who has the chain's index key, if the proposer does not.
    持有本链盲索引密钥的成员的密钥文件，在提案者没有该密钥时使用

    Create the index key, for a chain on which nobody has one yet.
    新建盲索引密钥，用于尚无成员持有该密钥的链

    Proposes changes of the registry; the organisations then vote on them.
    对注册表的变更发起提案，由各机构表决

    The proposal's id; it must be new.
    提案标识；必须是未用过的

    Propose it even if the chain then waits for a validator that nobody runs.
    即使链会因此等待无人运行的验证节点，也发起提案

    Withdraws a proposal of this member's organisation.
    撤回本成员所属机构的提案

    The proposal's id.
    提案标识

    Shows which organisation records which invoices.
    查看票据号段由哪个机构记录

    Lists which organisation records which invoices, and who acts for it, proven.
    列出各票据号段的记录机构及其代行机构，附证明

    If a name begins with two prefixes, the longer one decides. Joint decisions give ranges to \
    other organisations: 'yilian governance propose --give-invoices'.
    一个名称符合两个前缀时，以较长的前缀为准。号段由联合决议分配给其他机构：“yilian governance \
    propose --give-invoices”。

    Shows the validators that signed contradictory votes, proven.
    列出签署过相互矛盾投票的验证节点，附证明

    Shows the validators and observers with their keys, proven.
    列出验证节点和观察节点及其密钥，附证明

    Shows a proposal, its changes and votes, proven.
    查看提案及其变更和投票，附证明

    Shows the decisions that wait for the next epoch, proven.
    列出等待下一任期生效的决议，附证明

    Votes for this member's organisation on exactly the changes that are shown.
    代表本成员所属机构，对所显示的变更投票

    The reason; everybody can read it.
    审批意见；所有人可见

    Vote yes even if the chain then waits for a validator that nobody runs.
    即使链会因此等待无人运行的验证节点，也投赞成票

    MEMBER...: members who lose the chain's index key. They know it, so replace it as well.
    MEMBER...：收回本链盲索引密钥的成员。他们已知道该密钥，请同时更换

    Replace the chain's index key, for all members who have it.
    更换本链的盲索引密钥，所有持有者都获得新密钥
    """
}
