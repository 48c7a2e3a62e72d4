extension Chinese {
  /// Backups, and the life cycle of keys.
  static let custody = """
    Creates a node's home, changes its key and archive, backs it up and restores it.
    创建节点的主目录，更换其密钥和归档，备份和恢复节点

    Adds a node's new blocks to an encrypted backup.
    把节点的新区块加入加密的备份

    The node may be running. Only the public part of the backup key is used, so keep its \
    passphrase on another machine.
    节点可以正在运行。只用到备份密钥的公开部分，请把它的口令保存在另一台机器上。

    The backup's folder; its parent must exist.
    备份目录；其上级目录必须存在

    The backup key, as 'yilian key create' created it.
    备份密钥，由“yilian key create”创建

    added {1} bytes to {2}
    已向 {2} 添加 {1} 字节

    Proves a backup from the genesis document, by executing all its blocks.
    执行备份中的全部区块，以创世文件证明该备份

    Your own copy of the chain's genesis document.
    自己保存的本链创世文件

    A folder with room for a node's data. (default: the temporary folder)
    容得下一个节点数据的目录（默认：临时目录）

    Fail if the backup ends below this height.
    备份的最新高度低于此值时报错

    the backup ends at height {1}, below {2}
    备份止于高度 {1}，低于 {2}

    all {1} bytes of {2}
    {2} 的全部 {1} 字节

    Creates a node's data directory from a backup, and proves every block.
    从备份创建节点的数据目录，并证明每个区块

    The home must have no data. A restored validator does not vote until it cannot contradict a \
    vote that it has forgotten.
    主目录中不得有数据。恢复后的验证节点在确定不会与已遗忘的投票矛盾之前不投票。

    Lets a restored validator vote after all nodes have lost their data.
    在所有节点都丢失数据后，允许恢复的验证节点投票

    Use it only if no node has a newer block, on a quorum of the validators, as \
    docs/operating/backup.md \
    says. Their new votes may contradict lost ones, and all blocks above this one are given up.
    仅当没有节点持有更新的区块时，按 docs/operating/backup.md 在达到法定数量的验证节点上使用。新的投票可能与丢失的投票\
    矛盾，高于此区块的所有区块都被放弃。

    The hash of the newest block in any backup, as 'yilian node check' prints it.
    所有备份中最新区块的哈希，即“yilian node check”显示的值

    --block is '{1}': use 64 hexadecimal digits
    --block 为“{1}”：请使用 64 位十六进制数字

    the node votes from its next start on, above height {1}
    该节点下次启动后即在高度 {1} 之上投票

    The backup's folder.
    备份目录

    at height {1}
    已到高度 {1}

    the node has no block yet
    节点还没有区块

    blocks {1} to {2} of chain {3}
    链 {3} 的区块 {1} 至 {2}

    the newest is {1}, of {2}
    最新区块为 {1}，时间 {2}

    older blocks are not in this backup: it begins with the state after them
    更早的区块不在此备份中：备份从它们之后的状态开始

    the backup is damaged in {1}: {2}; --files N checks or restores its first N files
    备份的 {1} 已损坏：{2}；可用 --files N 检查或恢复其前 N 个文件

    it is older than the other files
    它比其他文件旧

    Of a damaged backup: use only its first so many files, and not backup.json.
    用于已损坏的备份：只使用其前若干个文件，不使用 backup.json

    Begin a backup. Without it the folder must hold one.
    新建备份。不加此项时，目录中须已有备份

    {1} is a backup of chain {2}, not of {3}
    {1} 是链 {2} 的备份，不是链 {3} 的

    {1} is encrypted for another key: use the key file whose sealing key is {2}
    {1} 是为另一密钥加密的：请使用加密密钥为 {2} 的密钥文件

    the file is missing
    该文件缺失

    its files have {1} bytes, and {2} were written
    其文件共 {1} 字节，而写入的是 {2} 字节

    it is not file {1} of a backup of this chain
    它不是本链备份的第 {1} 个文件

    the frame at byte {1} was altered
    第 {1} 字节处的帧已被改动

    it has bytes after its end
    其结尾之后还有字节

    it ends too early
    它过早结束

    another backup or restore is working in {1}: wait until it ends
    另一个备份或恢复正在使用 {1}：请等待其结束

    the backup key is of suite {1}: create one with 'yilian key create --suite {2}'
    备份密钥属于密码套件 {1}：请用“yilian key create --suite {2}”创建

    {1} has no backup.json: mount its disk, or begin a backup with --new
    {1} 中没有 backup.json：请挂载其磁盘，或用 --new 新建备份

    {1} is not empty: name a new folder, or leave out --new
    {1} 不是空目录：请指定新目录，或去掉 --new

    the backup has {1} blocks, and the node only {2}: let the node catch up, or name a new folder
    备份有 {1} 个区块，节点只有 {2} 个：请等节点追上，或指定新目录

    the backup ends at height {1}, and the node holds blocks from {2} on: continue it on another \
    node, or name a new folder
    备份止于高度 {1}，而节点保存的是高度 {2} 起的区块：请在其他节点上继续该备份，或指定新目录

    the backup and the node have different blocks at height {1}: keep the backup, and name a new \
    folder
    备份与节点在高度 {1} 的区块不同：请保留该备份，并指定新目录

    the node has no proven state of its own yet: try again after its next blocks
    节点还没有自己的已证明状态：请在其后续区块之后重试

    {1} holds no block yet
    {1} 中还没有区块

    it is not the genesis document of this chain
    它不是本链的创世文件

    it does not end with a block that has a certificate
    它没有以带证书的区块结束

    it does not describe the blocks in the files
    它与文件中的区块不符

    its frames are in the wrong order
    其中帧的顺序有误

    block {1} is not the chain's: {2}
    区块 {1} 不属于本链：{2}

    its state is not the chain's
    其中的状态不属于本链

    {1} holds no ledger that this user can read: run this as the node's user
    {1} 中没有当前用户可读的账本：请以节点的用户运行

    {1} is not empty, or is a mount point: stop the node and move it away, or name another folder \
    as data in node.json
    {1} 不为空或是挂载点：请停止节点并将其移走，或在 node.json 的 data 中指定其他目录

    the node remembers its votes: start it as it is
    该节点记得自己的投票：请直接启动

    the node's newest block, at height {1}, is another one: let the node catch up, and compare \
    the hash with the other operators
    节点在高度 {1} 的最新区块不是该区块：请等节点追上，并与其他运维人员核对哈希

    Manages keys, from their creation to their destruction.
    管理密钥，从创建到销毁

    A cryptographic device that generates and keeps the keys, e.g. pkcs11:token=LABEL. The \
    passphrase is its PIN.
    生成并保管密钥的密码设备，如 pkcs11:token=LABEL。口令即其 PIN 码。

    Checks that a passphrase opens key files, and that their keys work.
    检查口令能否打开密钥文件，以及其中的密钥是否可用

    {1} opens, and the keys of {2} work
    {1} 可以打开，{2} 的密钥可用

    they are in the device {1}
    密钥在密码设备 {1} 中

    Splits the keys of a file into shares for custodians.
    把文件中的密钥拆分为交给保管人的份额

    Enough shares give the keys back without the file and its passphrase. Fewer tell nothing \
    about them.
    份额足够时，无需原文件及其口令即可还原密钥。份额不足则得不到密钥的任何信息。

    Number of shares, at most 16.
    份额数，最多 16

    Number of shares that give the keys back, at least 2.
    还原密钥所需的份额数，至少 2

    The folder for the shares; new or empty.
    存放份额的目录；须为新目录或空目录

    any {1} of them give the keys: hand each to another person, and remove {2}
    其中任意 {1} 份即可还原密钥：请分别交给不同的人，并删除 {2}

    Creates a key file from the shares of custodians.
    用保管人的份额创建密钥文件

    The shares, as 'yilian key split' created them.
    份额，由“yilian key split”创建

    {1} and {2} are not of one split, or one is forged
    {1} 与 {2} 不是同一次拆分的份额，或其中一份是伪造的

    Lists the keys that a chain has registered with their ages, proven.
    列出链上登记的密钥及其使用时长，附证明

    The exit code is 1 if a key that is not suspended is due for rotation.
    有未暂停的密钥需要更换时，退出码为 1。

    A channel whose routers of the other chain count too. Repeat it for others.
    一并计入该通道中对方链的跨链路由。可重复指定。

    Days for which a key may be used.
    密钥可使用的天数

    Days before the end of that time from which a key is due.
    到期前多少天起提示更换

    rotate the keys of {1}
    请更换 {1} 的密钥

    REGISTERED
    登记日期

    ROTATE BY
    更换期限

    router
    跨链路由

    rotate soon
    即将到期

    rotate now
    已到期

    Destroys the signing key of a former key file, and keeps its sealing key.
    销毁旧密钥文件的签名密钥，保留其加密密钥

    The file still opens what was sealed to it: name it with --former-key.
    该文件仍能打开加密给它的内容：请用 --former-key 指定。

    destroyed the signing key {1}
    已销毁签名密钥 {1}

    destroyed the sealing key {1}
    已销毁加密密钥 {1}

    {1} still opens what was sealed to it
    {1} 仍能打开加密给它的内容

    Destroys both keys of a former key file, and removes the file.
    销毁旧密钥文件的两个密钥，并删除该文件

    What was sealed only to this key can never be opened again.
    只加密给该密钥的内容将永远无法打开。

    The name in the key file, to confirm that it is the right one.
    密钥文件中的名称，用于确认文件无误

    {1} has the keys of {2}, not of {3}
    {1} 中是 {2} 的密钥，不是 {3} 的

    Address of a node, e.g. http://127.0.0.1:7100 (with --genesis).
    节点地址，如 http://127.0.0.1:7100（与 --genesis 同用）

    No chain has registered this key, so none is asked.
    该密钥未在任何链上登记，因此不查询链

    Name the chain with --dir DIR or --node URL --genesis FILE, or pass --unregistered.
    请用 --dir DIR 或 --node URL --genesis FILE 指定链，或给出 --unregiste\
    red。

    this chain has never registered the keys in {1}: name their chain, or pass --unregistered if \
    no chain has them and no open decision names them
    本链从未登记 {1} 中的密钥：请指定其所属的链；若无任何链或未决提案用到它，请加 --unregistered

    {1} is empty: write a passphrase into it, or name a new file
    {1} 为空：请写入口令，或指定一个新文件

    the chain has this key for {1}: rotate or suspend it first
    该密钥是 {1} 在链上的现用密钥：请先更换或暂停

    no driver knows the device '{1}': use pkcs11:token=LABEL
    没有适用于密码设备“{1}”的驱动：请使用 pkcs11:token=LABEL

    it was altered: its signature is not valid
    它已被改动：其签名无效

    the PKCS#11 driver has no keys of suite {1}, only of nist
    PKCS#11 驱动不支持密码套件 {1} 的密钥，只支持 nist

    the device {1} does not have the key {2}
    密码设备 {1} 中没有密钥 {2}

    '{1}' names no token: use pkcs11:token=LABEL
    “{1}”未指定令牌：请使用 pkcs11:token=LABEL

    {1} tokens match {2}, and one must: check the address, and that the device's library is \
    registered with p11-kit
    有 {1} 个令牌与 {2} 匹配，而必须恰有一个：请检查地址，并确认设备的库已在 p11-kit 中登记

    the device failed in {1}: {2}
    密码设备在 {1} 中出错：{2}

    the key never leaves the device {1}: use the tools of its vendor
    密钥不能离开密码设备 {1}：请使用其厂商的工具

    {1} of {2} shares is not possible: use a threshold of 2 or more, and at most {3} shares
    无法按 {2} 份取 {1} 份拆分：门限至少为 2，份额最多 {3} 份

    the shares are not of one split
    这些份额不是同一次拆分的

    {1} different shares are needed, and {2} were given
    需要 {1} 份不同的份额，只给出了 {2} 份

    it is damaged or was altered: use another share
    它已损坏或被改动：请改用其他份额
    """
}
