// The catalogues of zh/, built into the programs. Each is UTF-8 text that ends with a zero byte.
#pragma once

const char *_Nonnull chinese_errors(void);
const char *_Nonnull chinese_foreign(void);
const char *_Nonnull chinese_help(void);
const char *_Nonnull chinese_messages(void);
const char *_Nonnull chinese_remedies(void);
