/*
 * Shortcuts for the interpreter's most common instructions. Beside a function's bytecode lies a table with one step for
 * each instruction. A step covers that instruction and often the next few, as in `i < n` with its jump. It either does
 * all of their work or changes nothing, and QuickJS then runs the first instruction itself. The bytecode is not
 * rewritten, so jumps, errors and stack traces need no care. `run-steps.h` runs the steps.
 */

typedef enum { ON_STACK, IN_FRAME, IN_CLOSURE, IMMEDIATE, PLACE_COUNT } Place;

/* A step with operands has one code for each of their places. */
#define UNARY(name) name, name##_LAST = name + IN_CLOSURE
#define BINARY(name) name, name##_LAST = name + IN_CLOSURE * PLACE_COUNT + IMMEDIATE

enum {
    NO_STEP, PUSH_IMMEDIATE, PUSH_CONSTANT, PUSH_GLOBAL, CLEAR, JUMP, DROP, PEEK_ELEMENT, PUT_ELEMENT, PEEK_FIELD,
    PUT_FIELD, CALL_BUILTIN, START_ITERATION, NEXT_ITEM, END_ITERATION,
    UNARY(PUSH), UNARY(STORE), UNARY(INCREMENT), UNARY(TEST), UNARY(GET_FIELD), UNARY(GET_LENGTH),
    BINARY(ADD), BINARY(SUBTRACT), BINARY(MULTIPLY), BINARY(DIVIDE), BINARY(REMAINDER), BINARY(BITWISE),
    BINARY(COMPARE), BINARY(GET_ELEMENT),
};

/* The outcomes of a comparison, and its kind. */
enum { LESS = 1, EQUAL = 2, GREATER = 4, UNORDERED = 8, ANY_OUTCOME = 15, EQUALITY = 16, STRICT = 32 };

typedef struct Step {
    uint8_t code;
    /* The outcomes on which a comparison or test jumps, or the opcode of an operator. */
    uint8_t detail;
    /* -1 for an argument and 0 for a local variable. */
    int8_t left_mask, right_mask;
    uint16_t left;
    /* `jump` and `next` are distances from this step. */
    int16_t jump;
    int32_t right;
    int32_t next;
} Step;

static int plan_steps(JSContext *ctx, JSFunctionBytecode *b);
static bool call_builtin(JSContext *ctx, JSValue *argv, int argc, JSValue *result);
static bool iterates_plainly(JSContext *ctx, JSValue value);
static JSValue js_typed_array_get_length(JSContext *ctx, JSValueConst this_val);

#define INLINE static inline __attribute__((always_inline))
#define TAG(value) JS_VALUE_GET_TAG(value)
#define INT(value) JS_VALUE_GET_INT(value)
/* In place of an iterator and its `next`, the stack may hold an array and a position with this tag. */
#define TAG_POSITION JS_TAG_UNINITIALIZED

INLINE bool is_number(JSValue v) { return (TAG(v) == JS_TAG_INT) | JS_TAG_IS_FLOAT64(TAG(v)); }

INLINE double number_of(JSValue v)
{
    double integer = INT(v), real = JS_VALUE_GET_FLOAT64(v);
    return TAG(v) == JS_TAG_INT ? integer : real;
}

INLINE int outcome_of(double x, double y)
{
    int outcome = (x < y) * LESS | (x == y) * EQUAL | (x > y) * GREATER;
    return outcome ? outcome : UNORDERED;
}

INLINE bool fits_int64(JSValue v, int64_t *result)
{
    if (TAG(v) == JS_TAG_SHORT_BIG_INT) {
        *result = INT(v);
        return true;
    }
    JSBigInt *big = JS_VALUE_GET_PTR(v);
    if (TAG(v) != JS_TAG_BIG_INT || big->len != 2)
        return false;
    memcpy(result, big->tab, sizeof *result);
    return true;
}

static no_inline JSValue small_bigint_operation(JSContext *ctx, int opcode, JSValue left, JSValue right)
{
    int64_t x, y, result;
    if (!fits_int64(left, &x) || !fits_int64(right, &y))
        return DECLINED;
    switch (opcode) {
    case OP_add: if (__builtin_add_overflow(x, y, &result)) return DECLINED; break;
    case OP_sub: if (__builtin_sub_overflow(x, y, &result)) return DECLINED; break;
    case OP_mul: if (fabs((double)x * (double)y) > 9e18) return DECLINED; result = x * y; break;
    case OP_div: if (y <= 0) return DECLINED; result = x / y; break;
    case OP_mod: if (y <= 0) return DECLINED; result = x % y; break;
    case OP_sar: if ((uint64_t)y > 63) return DECLINED; result = x >> y; break;
    case OP_and: result = x & y; break;
    case OP_or: result = x | y; break;
    case OP_xor: result = x ^ y; break;
    default: return DECLINED;
    }
    JSValue value = JS_NewBigInt64(ctx, result);
    return JS_IsException(value) ? DECLINED : value;
}

/* `fmod` takes a step for each bit, although most operands are integers. */
static no_inline JSValue remainder_of(double x, double y)
{
    int64_t dividend = __builtin_wasm_trunc_saturate_s_i64_f64(x), divisor = __builtin_wasm_trunc_saturate_s_i64_f64(y);
    bool are_integers = (dividend == x) & (divisor == y) & (fabs(x) < 0x1p63) & (y > 0) & (y < 0x1p63);
    return js_number(are_integers ? copysign(dividend % divisor, x) : fmod(x, y));
}

/* Compares values that are not both numbers. Returns 0 if that needs a conversion. */
static no_inline int compare_others(JSContext *ctx, int kind, JSValue left, JSValue right)
{
    int64_t x, y;
    if (JS_IsUninitialized(left) | JS_IsUninitialized(right))
        return 0;
    if ((kind & STRICT) || ((kind & EQUALITY) && TAG(left) == TAG(right)))
        return left == right || js_strict_eq(ctx, left, right) ? EQUAL : UNORDERED;
    if (fits_int64(left, &x) && fits_int64(right, &y))
        return 1 << ((x >= y) + (x > y));
    if (TAG(left) == JS_TAG_STRING && TAG(right) == JS_TAG_STRING)
        return outcome_of(js_string_compare(JS_VALUE_GET_STRING(left), JS_VALUE_GET_STRING(right)), 0);
    return 0;
}

/* Finds a property along the prototypes, unless it is an accessor. `name` is not an index. */
INLINE JSProperty *find_value(JSObject *object, JSAtom name)
{
    do {
        JSProperty *property;
        JSShapeProperty *found = find_own_property(&property, object, name);
        if (found) {
            __builtin_assume(property != NULL);
            return found->flags & JS_PROP_TMASK ? NULL : property;
        }
        if (object->is_exotic & (object->class_id != JS_CLASS_ARRAY))
            return NULL;
    } while ((object = object->shape->proto));
    return NULL;
}

INLINE bool replace_value(JSContext *ctx, JSObject *object, JSAtom name, JSValue value)
{
    JSProperty *property;
    JSShapeProperty *found = find_own_property(&property, object, name);
    if (!found || (found->flags & (JS_PROP_TMASK | JS_PROP_WRITABLE | JS_PROP_LENGTH)) != JS_PROP_WRITABLE)
        return false;
    set_value(ctx, &property->u.value, value);
    return true;
}

INLINE bool is_builtin(JSObject *function, void *code)
{
    return function && function->class_id == JS_CLASS_C_FUNCTION && function->u.cfunc.c_function.generic == code;
}

static no_inline JSValue other_length(JSValue value)
{
    if (TAG(value) == JS_TAG_STRING)
        return js_int32(JS_VALUE_GET_STRING(value)->len);
    if (!JS_IsObject(value) || !is_typed_array(JS_VALUE_GET_OBJ(value)->class_id))
        return DECLINED;
    for (JSObject *object = JS_VALUE_GET_OBJ(value); object; object = object->shape->proto) {
        JSProperty *property;
        JSShapeProperty *found = find_own_property(&property, object, JS_ATOM_length);
        if (!found)
            continue;
        if ((found->flags & JS_PROP_TMASK) != JS_PROP_GETSET
            || !is_builtin(property->u.getset.getter, js_typed_array_get_length))
            break;
        return js_int32(JS_VALUE_GET_OBJ(value)->u.array.count);
    }
    return DECLINED;
}

/* Reads from a string, from an array with holes, or with an index that is stored as a float. */
static no_inline JSValue other_element(JSContext *ctx, JSValue container, JSValue key)
{
    int32_t index = __builtin_wasm_trunc_saturate_s_i32_f64(number_of(key));
    if (!is_number(key) | (index != number_of(key)) | (index < 0))
        return DECLINED;
    if (TAG(container) == JS_TAG_STRING) {
        JSString *text = JS_VALUE_GET_STRING(container);
        return index < text->len && !text->is_wide_char ? js_dup(characters[str8(text)[index]]) : DECLINED;
    }
    if (!JS_IsObject(container))
        return DECLINED;
    JSValue value;
    if (js_get_fast_array_element(ctx, JS_VALUE_GET_OBJ(container), index, &value))
        return JS_IsException(value) ? DECLINED : value;
    if (plain_array(ctx, container))
        return JS_UNDEFINED;
    JSProperty *property;
    JSShapeProperty *found = find_own_property(&property, JS_VALUE_GET_OBJ(container), __JS_AtomFromUInt32(index));
    return found && !(found->flags & JS_PROP_TMASK) ? js_dup(property->u.value) : DECLINED;
}

INLINE bool can_store(JSObject *typed_array, uint32_t index)
{
    return (index < typed_array->u.array.count) & !typed_array->u.typed_array->buffer->u.array_buffer->immutable;
}
