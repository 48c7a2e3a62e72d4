// The files of the workbench, built into the program so that a desk is one file to install.
#pragma once

#include <stddef.h>

/// The file that is served at `path` ("/index.html" or "/static/..."), with its length in `count`;
/// NULL if there is none. The bytes live as long as the program.
const unsigned char *workbench_file(const char *path, size_t *count);

/// The path of each file, counted from 0; NULL after the last.
const char *workbench_path(size_t index);
