/* The parts of regular expressions and of `localeCompare` that would be too slow in JavaScript. */

/* For `RegExp.$1` and its relatives: the whole match, the groups 1 to 9, and the last group. */
#define KEPT_GROUPS 11
static struct { JSValue text; int group_count; uint8_t *bounds[2 * KEPT_GROUPS]; } last_match = { JS_UNDEFINED };

static int match_and_remember(JSContext *ctx, uint8_t **bounds, const uint8_t *pattern, JSString *text, int from)
{
    int result = lre_exec(bounds, pattern, str8(text), from, text->len, text->is_wide_char, ctx);
    if (result == 1) {
        int count = last_match.group_count = lre_get_capture_count(pattern);
        set_value(ctx, &last_match.text, js_dup(JS_MKPTR(JS_TAG_STRING, text)));
        memcpy(last_match.bounds, bounds, 2 * min_int(count, KEPT_GROUPS) * sizeof *bounds);
        memcpy(last_match.bounds + 2 * (KEPT_GROUPS - 1), bounds + 2 * (count - 1), 2 * sizeof *bounds);
    }
    return result;
}

static int index_in(JSString *text, const uint8_t *place) { return place ? (place - str8(text)) >> text->is_wide_char : 0; }

/* Returns the text of the last match, followed by the start and end of each kept group. */
static JSValue get_last_match(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv)
{
    JSValue items[1 + 2 * KEPT_GROUPS] = { js_dup(last_match.text) };
    int count = 2 * min_int(last_match.group_count, KEPT_GROUPS);
    for (int i = 0; i < count; i++)
        items[1 + i] = js_int32(index_in(JS_VALUE_GET_STRING(last_match.text), last_match.bounds[i]));
    return JS_NewArrayFrom(ctx, 1 + count, items);
}

/* Searches for each separator, where the standard's algorithm calls `exec` at every character of the input. */
static JSValue split_by_search(JSContext *ctx, JSValue separator, JSValue subject, JSValue limit)
{
    JSRegExp *regexp = js_get_regexp(ctx, separator, false);
    JSString *text = JS_VALUE_GET_STRING(subject);
    if (!regexp || TAG(subject) != JS_TAG_STRING || text->len == 0 || !JS_IsUndefined(limit))
        return DECLINED;
    int is_standard = js_is_standard_regexp(ctx, separator);
    if (is_standard <= 0)
        return is_standard < 0 ? JS_EXCEPTION : DECLINED;
    uint8_t *pattern = str8(regexp->bytecode), *bounds[16];
    if (lre_get_capture_count(pattern) > 1 || lre_get_alloc_count(pattern) > countof(bounds)
        || (lre_get_flags(pattern) & (LRE_FLAG_STICKY | LRE_FLAG_UNICODE | LRE_FLAG_UNICODE_SETS)))
        return DECLINED;
    JSValue parts = JS_NewArray(ctx);
    for (int start = 0, from = 0; !JS_IsException(parts);) {
        int found = from < text->len ? match_and_remember(ctx, bounds, pattern, text, from) : 0;
        if (found == 1 && index_in(text, bounds[1]) == start) {
            from++;
            continue;
        }
        int end = found == 1 ? index_in(text, bounds[0]) : text->len;
        JSValue part = found < 0 ? JS_ThrowOutOfMemory(ctx) : js_sub_string(ctx, text, start, end);
        if (JS_IsException(part) || add_fast_array_element(ctx, JS_VALUE_GET_OBJ(parts), part, 0) < 0)
            set_value(ctx, &parts, JS_EXCEPTION);
        if (end == text->len)
            break;
        start = from = index_in(text, bounds[1]);
    }
    return parts;
}

/*
 * Compares two strings by the ranks of their characters, and then puts lowercase first. The third argument has 256
 * ranks. Returns undefined if a character has the rank 0.
 */
static JSValue compare_by_rank(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv)
{
    for (int i = 0; i < 3; i++)
        if (TAG(argv[i]) != JS_TAG_STRING || JS_VALUE_GET_STRING(argv[i])->is_wide_char)
            return JS_UNDEFINED;
    JSString *a = JS_VALUE_GET_STRING(argv[0]), *b = JS_VALUE_GET_STRING(argv[1]);
    const uint8_t *x = str8(a), *y = str8(b), *ranks = str8(JS_VALUE_GET_STRING(argv[2]));
    int by_case = 0;
    for (int i = 0; i < max_int(a->len, b->len); i++) {
        int left = i < a->len ? ranks[x[i]] : -1, right = i < b->len ? ranks[y[i]] : -1;
        if (left == 0 || right == 0)
            return JS_UNDEFINED;
        if (left != right)
            return js_int32(left < right ? -1 : 1);
        by_case = by_case ? by_case : (x[i] < y[i]) - (x[i] > y[i]);
    }
    return js_int32(by_case);
}

/* Makes a string of a Uint8Array's bytes, after applying a mask to each. */
static JSValue decode_bytes(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv)
{
    size_t length;
    const uint8_t *bytes = JS_GetUint8Array(ctx, &length, argv[0]);
    JSString *text = bytes ? js_alloc_string(ctx, length, false) : NULL;
    if (!text)
        return JS_EXCEPTION;
    uint8_t *to = str8(text);
    for (size_t i = 0; i < length; i++)
        to[i] = bytes[i] & INT(argv[1]);
    to[length] = 0;
    return JS_MKPTR(JS_TAG_STRING, text);
}

/* Reads a string of up to 15 digits with an optional minus, which is what most input consists of. */
static JSValue read_integer(JSValue value)
{
    JSString *text = JS_VALUE_GET_STRING(value);
    if (TAG(value) != JS_TAG_STRING || text->is_wide_char | (text->len == 0) | (text->len > 15))
        return DECLINED;
    const uint8_t *digits = str8(text);
    bool is_negative = digits[0] == '-', is_valid = text->len > is_negative;
    int64_t number = 0;
    for (int i = is_negative; i < text->len; i++) {
        is_valid &= (unsigned)(digits[i] - '0') < 10;
        number = 10 * number + digits[i] - '0';
    }
    return is_valid ? js_number(is_negative ? -(double)number : number) : DECLINED;
}
