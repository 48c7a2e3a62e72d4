#include "translations.h"

// Clang knows #embed in every version of C, so the package need not ask for C23.
#pragma clang diagnostic ignored "-Wc23-extensions"

const char *chinese_errors(void) {
    static const unsigned char text[] = {
#embed "zh/errors.po" suffix(, 0)
    };
    return (const char *)text;
}

const char *chinese_foreign(void) {
    static const unsigned char text[] = {
#embed "zh/foreign.po" suffix(, 0)
    };
    return (const char *)text;
}

const char *chinese_help(void) {
    static const unsigned char text[] = {
#embed "zh/help.po" suffix(, 0)
    };
    return (const char *)text;
}

const char *chinese_messages(void) {
    static const unsigned char text[] = {
#embed "zh/messages.po" suffix(, 0)
    };
    return (const char *)text;
}

const char *chinese_remedies(void) {
    static const unsigned char text[] = {
#embed "zh/remedies.po" suffix(, 0)
    };
    return (const char *)text;
}
