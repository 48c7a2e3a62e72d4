extension Chinese {
  /// How a newcomer joins a chain that runs.
  static let joining = """
    Prepares a folder that 'found part' created for a chain that runs already.
    为加入已在运行的链，准备由“found part”创建的目录

    The organisations of the chain decide on the newcomer's part with 'yilian governance propose \
    ID --admit PART'. Its nodes then follow the chain as observers.
    链上各机构用“yilian governance propose ID --admit PART”对新加入方的部分作出决定。此后其节点作为\
    观察节点跟随该链。

    The newcomer's own part, and those of the others, which say where nodes are.
    新加入方自己的部分，以及其他各方的部分（其中有节点的地址）

    PART of a newcomer, as 'yilian found part' wrote it: its organisations, members and ranges, \
    and its nodes as observers.
    新加入方的 PART，由“yilian found part”写出：加入其机构、成员和号段，其节点成为观察节点

    {1} does not hold two keys of suite '{2}': ask for the output of 'yilian key show --json' again
    {1} 中没有密码套件“{2}”的两个密钥：请重新索取“yilian key show --json”的输出
    """
}
