extension Chinese {
  /// What commands about chains, channels, packets and routers do, with their options.
  static let usageOfRelay = """
    Sends many notices over a channel, both ways, and measures.
    在通道上双向发送大量通知并测量性能

    First it sends one packet at a time and measures the time from finality at the source to \
    finality at the destination. Then it sends as many packets as the window allows and counts \
    those settled per second. The generator, the nodes and the routers share the machine.
    先逐个发送报文，测量从来源链终局到目标链终局的时间；再按窗口允许的数量发送，统计每秒办结的报\
    文数。负载发生器、节点和路由在同一台机器上运行。

    The channel's id.
    通道标识

    The network folder of one chain.
    一条链的网络目录

    The network folder of the other chain.
    另一条链的网络目录

    The member who sends and receives on both chains.
    在两条链上收发报文的成员

    The member's name on the other chain, if it differs.
    该成员在另一条链上的名称（如果不同）

    Packets one at a time.
    逐个发送的报文数

    Packets in each direction at once.
    每个方向同时发送的报文数

    Bytes of sealed content of each; 0 for none.
    每个报文密封内容的字节数；0 表示无内容

    Calls a method on the channel's other chain, as the member that the caller is there.
    以调用者在对端链上的成员身份，调用对端链的合约方法

    The member who acts must be recognised there as the member in --to ('yilian identity'), \
    with the method in the statement's scope. If the method refuses, 'yilian packet show' shows \
    its code.
    操作的成员须已在对端链上互认为 --to 所指的成员（见“yilian identity”），且该方法在身份声明的\
    授权范围内。方法拒绝时，“yilian packet show”会显示代码。

    The method, such as invoice.print.
    合约方法，例如 invoice.print

    Its arguments as JSON, such as '{"code": "46060225", "number": "1"}'.
    方法的参数（JSON 格式），例如 '{"code": "46060225", "number": "1"}'

    A unique name for the call. (default: random)
    调用的唯一名称。（默认：随机）

    Name the channel with --channel and the member there with --to.
    请用 --channel 指定通道，用 --to 指定对端成员。

    Lets this chain trust another.
    使本链信任另一条链

    Makes this chain trust another by joint decision: proposes or votes.
    以联合决议使本链信任另一条链：发起提案或投票

    With --dir, all governors whose keys are in the folder vote; with --as or --key, only that \
    member votes. The governors of other organisations vote with the same command. It votes for \
    a proposal only if everything that it says about the other chain is proven here as well.
    使用 --dir 时，密钥在该目录中的所有治理代表都会投票；使用 --as 或 --key 时只有该成员投票。其\
    他机构的治理代表用同一命令投票。只有提案中关于另一条链的全部内容在此也得到证明时，才会投赞成\
    票。

    The other chain's genesis document.
    另一条链的创世文件

    A node of the other chain, to start from its newest epoch instead of its first.
    另一条链的节点，从其最新任期而不是第一个任期开始信任

    Days for which the newest known header of the other chain is trusted, 7 to 366.
    另一条链已知最新区块头的信任天数，7 至 366

    Trust it again, after it contradicted itself or expired.
    在该链自相矛盾或信任过期后重新信任

    --trusting-days is {1}: use 7 to 366.
    --trusting-days 为 {1}：请使用 7 至 366。

    --deadline is {1}: use 1 to 8784 hours (366 days).
    --deadline 为 {1}：请使用 1 至 8784 小时（366 天）。

    Opens and closes channels to other chains, and shows their status.
    开通和关闭通往其他链的通道，查看通道状态

    Opens a channel to another chain, or changes its terms: proposes or votes.
    开通通往另一条链的通道或修改其条款：发起提案或投票

    Each of the two chains decides for itself, under the same id. Terms that are not given stay \
    as they are, so this also reopens a closed channel. With --dir, all governors whose keys \
    are in the folder vote; with --as or --key, only that member votes. The governors of other \
    organisations vote with the same command. The same decision accepts the ranges of invoices \
    that the other chain records. If both chains record the same range, no channel is opened.
    两条链各自决定，使用同一通道标识。未给出的条款保持不变，因此也可用来重新开通已关闭的通道。使\
    用 --dir 时，密钥在该目录中的所有治理代表都会投票；使用 --as 或 --key 时只有该成员投票。其他\
    机构的治理代表用同一命令投票。同一决议还会接受由对端链记录的票据号段。如果两条链记录同一号段\
    ，则不开通通道。

    The channel's id, the same on both chains.
    通道标识，两条链上相同

    Closes a channel by joint decision; packets under way are settled.
    以联合决议关闭通道；在途报文仍会办结

    The other chain's genesis document (for a new channel).
    另一条链的创世文件（用于新通道）

    The name of a system without a chain (for a new channel to it).
    没有链的接入系统的名称（用于通往它的新通道）

    With --place: the member of this chain who speaks for the system.
    与 --place 同用：在本链代表该系统的成员

    Types of messages. (new channel: all known types)
    报文类型。（新通道：全部已知类型）

    Maximum number of packets under way from here, 1 to 4096. (new channel: 1024)
    从本链发出的在途报文数上限，1 至 4096。（新通道：1024）

    Maximum hours until a packet times out, 1 to 8784. (new channel: 168)
    报文超时的最长小时数，1 至 8784。（新通道：168）

    Suite of content between routers: sm, intl or nist. (new channel: intl)
    路由之间内容的密码套件：sm、intl 或 nist。（新通道：intl）

    Members of this chain with the role router, who may open content on its way.
    本链具有 router 角色、可在途中开启内容的成员

    Key files of the other chain's routers: their public part.
    对端链路由的密钥文件（公开部分）

    MEMBER REGION PURPOSE: a member of the other chain who may request invoices of a region (0 \
    for all) without asking their owners. It replaces the former grounds.
    MEMBER REGION PURPOSE：对端链的该成员可请求某行政区划（0 表示全部）的票据，无需所有者同意。\
    取代原有的放行依据。

    Act on the other chain of this channel as well: on both or on neither.
    同时在该通道对端的链上执行：两边都执行，或都不执行

    The recipient, a member of the other chain (with --channel).
    接收者，对端链的成员（与 --channel 同用）

    Seconds within which the other chain must receive it (with --channel).
    对端链必须在此秒数内收到（与 --channel 同用）

    The purpose, in a sentence (with --channel).
    用途，一句话（与 --channel 同用）

    The policy under which it is released (with --channel).
    放行所依据的策略（与 --channel 同用）

    --channel and --to must be given together.
    --channel 和 --to 必须同时给出。

    Recognises members of other chains as members of this one.
    将其他链的成员互认为本链的成员

    Signs a statement that this member is a certain member of another chain.
    签署身份声明：本成员是另一条链上的某个成员

    That member accepts the file there with 'yilian identity recognise FILE'. Then 'yilian \
    packet call' calls methods there as that member.
    对端成员在其链上用“yilian identity recognise FILE”接受该文件。之后“yilian packet call”即以该\
    成员的身份在对端链上调用方法。

    The member of the other chain.
    对端链的成员

    A channel to the other chain.
    通往对端链的通道

    Methods that may be called, such as invoice.lock.
    允许调用的方法，例如 invoice.lock

    Days for which the statement is valid from now on, 1 to 366.
    身份声明从现在起的有效天数，1 至 366

    The file to write.
    要写入的文件

    --days is {1}: use 1 to 366.
    --days 为 {1}：请使用 1 至 366。

    --scope names '{1}': use {2}.
    --scope 中的“{1}”未知：请使用 {2}。

    Accepts a statement about this member: signs and submits it.
    接受关于本成员的身份声明：签署并提交

    The other member's key is proven against a header of the other chain. With --dir, a router \
    whose key is in the folder brings the newest header. Without one, the command waits until a \
    router brings it with a packet.
    对端成员的密钥根据对端链的区块头来证明。使用 --dir 时，由密钥在该目录中的路由送来最新的区块\
    头；否则命令会等待，直到有路由随报文送来。

    The statement's file, signed by the member of the other chain.
    身份声明文件，已由对端链的成员签署

    Seconds to wait for a header if no router's key is here.
    没有路由密钥时等待区块头的秒数

    The other chain: DIR, or URL GENESIS. (not needed with --dir if a manifest created both)
    另一条链：DIR，或 URL GENESIS。（两条链由同一清单创建且使用 --dir 时不需要）

    --other takes a network's folder, or a node's address and a genesis document.
    --other 需要网络目录，或节点地址和创世文件。

    Sends packets to other chains, and shows how they were delivered, proven.
    向其他链发送报文，查看其送达过程，附证明

    The packet received by this chain, not the one sent from it.
    本链接收的报文，而不是从本链发送的报文

    Lists a channel's newest packets, sent and received, proven.
    列出通道最近发送和接收的报文，附证明

    Maximum number of packets in each direction, 1 to 1000.
    每个方向显示的报文数上限，1 至 1000

    --limit is {1}: use 1 to 1000.
    --limit 为 {1}：请使用 1 至 1000。

    Shows a packet as this chain has it, proven.
    查看报文在本链上的记录，附证明

    Revokes the recognition of a member of another chain.
    撤销对另一条链成员的身份互认

    With MEMBER, this chain no longer recognises that member of the other chain as the member \
    who acts, or as a member of its organisation if a governor acts. With --to, a packet makes \
    the other chain no longer recognise the member who acts.
    给出 MEMBER 时，本链不再将对端链的该成员互认为当前操作的成员；由治理代表操作时，也包括其机构\
    的成员。使用 --to 时，由报文使对端链不再互认当前操作的成员。

    Without MEMBER: the packet's recipient, any member of the other chain.
    不给出 MEMBER 时：报文的接收者，可以是对端链的任一成员

    Without MEMBER: the newest signed version. (default: the newest recognised one)
    不给出 MEMBER 时：已签署的最新版本。（默认：已互认的最新版本）

    Seconds within which the other chain must receive the packet.
    对端链必须在此秒数内收到报文

    Give either MEMBER, who is recognised here, or --to, the recipient of a packet.
    请给出在本链互认的 MEMBER，或用 --to 给出报文的接收者，两者只能选一。

    Runs a router between chains, and shows the status of routers.
    运行链间路由，查看路由状态

    Runs the router of a home folder in the foreground, like the program yilian-router.
    在前台运行主目录中的路由，与程序 yilian-router 相同

    The router's home: the folder with its router.json.
    路由的主目录，其中有 router.json

    Shows the channels of each router, and what they wait for.
    查看每个路由的通道及其等待的事项

    The folder of several chains, as 'yilian network create --manifest' created it.
    多条链的目录，由“yilian network create --manifest”创建

    The home of one router: the folder with its router.json.
    单个路由的主目录，其中有 router.json

    Show in one line per channel what it waits for.
    逐个通道显示其等待的事项

    Name the routers: either --dir DIR or --home HOME.
    请指定路由：使用 --dir DIR 或 --home HOME。

    Sends a sealed notice to a member of the channel's other chain.
    向通道对端链的成员发送密封的通知

    The member of the other chain who can open it.
    可以打开该通知的对端链成员

    The file to send; at most 2 MiB.
    要发送的文件；最大 2 MiB

    A unique name for the notice, such as a case number.
    通知的唯一名称，例如业务受理号

    Code of the matter.
    事项代码

    The purpose, in a sentence.
    用途，一句话

    The policy under which it is released.
    放行所依据的策略

    Seconds within which it must be received.
    必须在此秒数内接收

    Shows a channel's terms, packets and light client, proven, and why it is stalled.
    查看通道的条款、报文和轻客户端，附证明，并显示停滞原因

    Shows as which member here a member of another chain is recognised, proven.
    查看另一条链的成员在本链互认为哪个成员，附证明

    Lists the members of other chains who are or were recognised here, each proven.
    列出现在或曾经在本链互认的其他链成员，逐个附证明

    The command searches the whole operation log, which takes time if the log is long. That the \
    list is complete is not proven.
    命令会搜索整个操作日志，日志较长时需要较多时间。列表是否完整没有证明。

    Shows how a packet passed both chains, each step proven.
    查看报文经过两条链的全过程，每一步附证明

    Each chain proves what happened on it. The command then checks that the two agree on the \
    packet's bytes, on the header that proved it, on the records of re-encryption and on the \
    outcome. It also shows calls of routers that were refused meanwhile. Exit code 1 if the \
    chains disagree.
    每条链各自证明其上发生的事项。然后命令检查两条链是否一致：报文的字节、用于证明的区块头、重新\
    加密的记录以及处理结果。期间被拒绝的路由调用也会显示。两条链不一致时，退出码为 1。

    Write the self-contained proof here; check it with 'yilian packet verify'.
    将独立的证明文件写入此处；用“yilian packet verify”核验

    Checks a packet's saved proof offline; exit code 0 only if all of it is proven.
    离线核验已保存的报文证明；全部得到证明时退出码才为 0

    Refused calls are not in the file, since a node cannot prove where they are.
    文件中不含被拒绝的调用，因为节点无法证明其位置

    The proof, as 'yilian packet trace --bundle' wrote it.
    证明文件，由“yilian packet trace --bundle”写出

    The genesis document of the chain that sent the packet.
    发送报文的链的创世文件

    The genesis document of the chain that received it.
    接收报文的链的创世文件

    Carries packets between chains, beside one of them.
    在一条链旁运行，在链间传送报文

    Runs the router of a home folder in the foreground.
    在前台运行主目录中的路由
    """
}
