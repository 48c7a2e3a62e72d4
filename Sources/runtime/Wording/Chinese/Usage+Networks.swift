extension Chinese {
  /// What commands about networks, nodes and keys do, with their options.
  static let usageOfNetworks = """
    Founds a chain together with others; private keys never leave their makers.
    与其他机构共同创建一条链；私钥始终留在各自手中

    Each founder runs 'found part' and sends the file that it writes to the others. With all \
    files, each runs 'found merge', compares the chain's id with the others, for example by \
    telephone, and starts its nodes. The chain begins when enough of them run.
    每个创始方运行“found part”，并把它写出的文件发给其他创始方。收齐所有文件后，各方运行“found \
    merge”，与其他创始方核对链标识（例如通过电话），然后启动自己的节点。运行的节点足够多时，链即\
    开始出块。

    Creates the keys and nodes of one founder, and the public part for the others.
    创建一个创始方的密钥和节点，以及供其他创始方使用的公开部分

    The folder to create for the founder's keys and nodes; new or empty.
    为该创始方的密钥和节点创建的目录；须不存在或为空

    The founder's own organisations and members, as in genesis/province.json.
    该创始方自己的机构和成员，格式见 genesis/province.json

    The file to write for the other founders.
    写给其他创始方的文件

    Validators that this founder runs, each named after its first organisation.
    该创始方运行的验证节点数；节点以其第一个机构命名

    The address at which the other founders reach this machine.
    其他创始方访问本机的地址

    Port of the first node's client API; links use the port 1000 above.
    第一个节点客户端接口的端口；节点互联端口为该端口加 1000

    Cryptography: sm, intl or nist; all founders choose the same.
    密码套件：sm、intl 或 nist；所有创始方须一致

    Merges the parts of all founders and shows the chain's id, the same for all.
    合并所有创始方的部分，并显示链标识；各方得到的标识应当相同

    The parts of all founders.
    所有创始方的部分文件

    The chain's name; all founders choose the same.
    链的名称；所有创始方须一致

    This founder's folder, as 'found part' created it.
    该创始方的目录，由“found part”创建

    Creates a signing key and a sealing key in a file that a passphrase encrypts.
    创建签名密钥和加密密钥，存入由口令加密的文件

    The node's or member's name.
    节点或成员的名称

    Cryptography: sm, intl or nist.
    密码套件：sm、intl 或 nist

    The key file to create; it must not exist.
    要创建的密钥文件；不得已存在

    File with the passphrase; created with a random one if it does not exist.
    口令文件；不存在时以随机口令创建

    Shows the public part of a key file; asks for no passphrase.
    显示密钥文件的公开部分；不需要口令

    The key file.
    密钥文件

    Creates, starts, monitors and stops a network, or several with their routers.
    创建、启动、监视和停止一个网络，或多个网络及其路由

    Creates the folder of a new network: genesis document, nodes, members, keys.
    创建新网络的目录：创世文件、节点、成员、密钥

    With --manifest, the folder holds several chains, each a network folder of its own, and the \
    homes of the routers between them; 'yilian network start' then links the chains and opens \
    the manifest's channels as well.
    使用 --manifest 时，目录中包含多条链（每条链各有一个网络目录）以及链间路由的主目录；之后“\
    yilian network start”还会建立链间信任，并开通清单中的通道。

    The folder to create; new or empty.
    要创建的目录；须不存在或为空

    Validators, 1 to 31: with 3f + 1 of them, f may fail. (default: 4)
    验证节点数，1 至 31：有 3f + 1 个时允许 f 个故障。（默认：4）

    Observers: nodes that follow without a vote, 0 to 64. (default: 0)
    观察节点数，0 至 64；观察节点只同步、不投票。（默认：0）

    Cryptography: sm, intl or nist. (default: sm)
    密码套件：sm、intl 或 nist。（默认：sm）

    The chain's name. (default: province)
    链的名称。（默认：province）

    Port of the first node's client API; the others follow.
    第一个节点客户端接口的端口；其余节点依次递增

    Organisations and members, as in genesis/province.json.
    机构和成员，格式见 genesis/province.json

    Several chains and their routers, as in network/three-chains.json.
    多条链及其路由，格式见 network/three-chains.json

    --manifest describes the chains: give only --base-port with it.
    --manifest 已描述各条链：同时只能使用 --base-port。

    Starts the nodes in the background; returns when the chain advances.
    在后台启动节点，链开始出块后返回

    A node that waits for others is named after half a minute, with the reason. If the folder was \
    created from a manifest, it starts all chains, links them, opens their channels and starts \
    the routers. What is already done is skipped.
    节点需要等待其他节点时，半分钟后会说明原因。如果目录由清单创建，则启动所有链、建立链间信任、开通通道并启动路由；已完成的步骤会跳过。

    The network's folder.
    网络目录

    Stops the nodes, and the routers.
    停止节点和路由

    Shows the status of each node: height, finality, memory, disk.
    查看各节点的状态：高度、终局、内存、磁盘

    Address of a node instead of --dir, e.g. http://127.0.0.1:7100. Repeat it for others.
    节点地址，代替 --dir，例如 http://127.0.0.1:7100；多个节点时重复使用

    Show in one line per node why the chain does not advance.
    逐个节点显示链未出块的原因

    Name the nodes: either --dir DIR, or --node URL.
    请指定节点：使用 --dir DIR，或使用 --node URL。

    Keeps the content of a node's old blocks in another folder.
    将节点旧区块的内容保存到另一个目录

    The node moves it there from its next start on, a little at a time, and still serves it. \
    Headers, certificates and the newest state stay in its data directory. If the archive's \
    device is gone, take 'archive' out of node.json: the node then starts without it, and its \
    status says from which height on it holds the ledger.
    节点从下次启动起逐步迁移，并继续提供这些内容。区块头、证书和最新状态仍留在数据目录中。如果归\
    档设备丢失，请从 node.json 中删除 archive：节点将在没有归档的情况下启动，其状态会显示从哪个\
    高度起保存账本。

    The node's home: the folder with its node.json.
    节点的主目录，其中有 node.json

    The archive's folder; its parent must exist.
    归档目录；其上级目录必须存在

    Number of the newest blocks whose content stays in the data directory.
    内容保留在数据目录中的最新区块数

    Creates a node's home: configuration, genesis document, key.
    创建节点的主目录：配置、创世文件、密钥

    The network links a node only if its key is registered: propose it with 'yilian governance \
    propose ID --add-observer NAME KEY', and as a validator once it has caught up. Keys of \
    validators that are newer than the genesis document: 'yilian governance nodes'.
    密钥登记后，网络才会与节点连接：请用“yilian governance propose ID --add-observer NAME KEY”提\
    案，待其同步完成后再提案为验证节点。密钥晚于创世文件的验证节点可用“yilian governance nodes”\
    查询。

    The home to create; new or empty.
    要创建的主目录；须不存在或为空

    The node's name (default: that of the key file).
    节点名称（默认：密钥文件中的名称）

    The node's key file, as 'yilian key create' made it.
    节点的密钥文件，由“yilian key create”创建

    File that holds the key file's passphrase.
    密钥文件的口令文件

    Address on which the client API listens.
    客户端接口监听的地址

    Port of the client API.
    客户端接口的端口

    Address on which links of other nodes are accepted.
    接受其他节点连接的地址

    Port for links of other nodes.
    接受其他节点连接的端口

    NAME=HOST:PORT of a validator's links, with =KEY if its key is newer than the genesis \
    document. Repeat it for each validator.
    NAME=HOST:PORT：某验证节点的互联地址；其密钥晚于创世文件时再加 =KEY。每个验证节点使用一次。

    Gives a stopped node another key; the old one stays in its home.
    为已停止的节点更换密钥；旧密钥仍保留在其主目录中

    First make the key with 'yilian key create', and have it registered: 'yilian governance \
    propose ID --replace-validator-key NAME KEY'. When that decision is in force ('yilian \
    governance nodes'), stop the node, give it the key and start it; the others go on meanwhile.
    先用“yilian key create”创建密钥，并用“yilian governance propose ID --replace-validator-key \
    NAME KEY”登记。该决议生效后（见“yilian governance nodes”），停止节点，更换密钥，再启动节点；\
    期间其他节点继续运行。

    The new key file, as 'yilian key create' made it.
    新的密钥文件，由“yilian key create”创建

    The key is new and has never voted, so the node may vote with it at once.
    该密钥是新建的，从未投过票，节点可立即用它投票

    Runs one node of a ledger.
    运行账本的一个节点

    Runs the node of a home folder in the foreground.
    在前台运行主目录中的节点

    Least severe messages to log: debug, info, notice, warning, error.
    记录的最低日志级别：debug、info、notice、warning、error

    How the log is written: text, or json with one document a line.
    日志格式：text，或 json（每行一个文档）

    Encrypts key files with another passphrase.
    用另一口令重新加密密钥文件

    All files are opened before the first is replaced. The keys stay the same: nodes go on, and \
    need the new passphrase when they start again.
    先打开全部文件，再逐一替换。密钥本身不变：运行中的节点不受影响，下次启动时需要新口令。

    The key files.
    密钥文件

    File with the passphrase that opens them.
    能打开这些文件的口令所在的文件

    File with the new passphrase; created with a random one if it does not exist.
    新口令所在的文件；不存在时以随机口令创建
    """
}
