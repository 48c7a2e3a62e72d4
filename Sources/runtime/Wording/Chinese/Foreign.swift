extension Chinese {
  /// What others say: the parser of the command line (swift-argument-parser), and the system
  /// (Foundation).
  static let foreign = """
    OVERVIEW: {1}
    概述：{1}

    USAGE: {1}
    用法：{1}

    Usage: {1}
    用法：{1}

    ARGUMENTS:
    参数：

    OPTIONS:
    选项：

    SUBCOMMANDS:
    子命令：

    Error: {1}
    错误：{1}

    Help:
    说明：

    Show the version.
    显示版本

    Show help information.
    显示帮助

    See '{1}' for detailed help.
    详细帮助见“{1}”

    See '{1}' for more information.
    详情见“{1}”

    {1} (default: {2})
    {1}（默认：{2}）

    {1} (values: {2})
    {1}（可选值：{2}）

    {1} (values: {2}; default: {3})
    {1}（可选值：{2}；默认：{3}）

    Missing expected argument '{1}'
    缺少参数“{1}”

    Missing one of: '{1}'
    须给出以下之一：“{1}”

    Missing value for '{1}'
    “{1}”缺少值

    Missing required subcommand.
    缺少子命令。

    Unknown option '{1}'
    未知选项“{1}”

    Unknown option '{1}'. Did you mean '{2}'?
    未知选项“{1}”。是否要用“{2}”？

    Unexpected argument '{1}'
    多余的参数“{1}”

    {1} unexpected arguments: '{2}'
    {1} 个多余的参数：“{2}”

    The option '{1}' does not take any value, but '{2}' was specified.
    选项“{1}”不需要值，但给出了“{2}”。

    The value '{1}' is invalid for '{2}'
    “{2}”的值“{1}”无效

    The value '{1}' is invalid for '{2}'. Please provide one of {3}.
    “{2}”的值“{1}”无效。请使用以下之一：{3}。

    Value to be set with flag '{1}' had already been set with flag '{2}'
    选项“{1}”与之前给出的“{2}”冲突

    The operation could not be completed. {1}
    操作未能完成：{1}

    The file doesn’t exist.
    文件不存在

    The file already exists.
    文件已存在

    The file name is invalid.
    文件名无效

    You don’t have permission.
    没有权限

    There isn’t enough space.
    空间不足

    The volume is read only.
    该卷为只读
    """
}
