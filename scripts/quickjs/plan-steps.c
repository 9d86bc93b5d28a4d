/* Chooses a function's steps (see `steps.h`) at its first call. */

typedef enum { OTHER, LOAD, PUT, CHECKED_PUT } Access;

typedef struct {
    /* The long form of the opcode. */
    int opcode;
    /* A variable's index, a constant, a name, or the position of a jump's target. */
    int32_t operand;
    Access access;
    Place place;
    int8_t mask;
    int end;
} Instruction;

/* The longest sequence is `++i` as a statement. */
#define SEQUENCE_MAX 5

static no_inline Instruction decode(const JSFunctionBytecode *b, int at)
{
    if (at >= b->byte_code_len)
        return (Instruction){ .opcode = OP_invalid, .end = at };
    const uint8_t *code = b->byte_code_buf + at;
    int size = short_opcode_info(*code).size;
    Instruction it = { .opcode = *code, .end = at + size };
    it.operand = size == 2 ? code[1] : size == 3 ? get_u16(code + 1) : size == 5 ? get_u32(code + 1) : 0;
    int32_t signed_operand = size == 2 ? (int8_t)it.operand : size == 3 ? (int16_t)it.operand : it.operand;

#define VARIABLE(name, how, where, argument_mask) \
    case name##0 ... name##3: it.operand = *code - name##0; \
    case name: it.access = how; it.place = where; it.mask = argument_mask; break
    switch (*code) {
    VARIABLE(OP_get_loc, LOAD, IN_FRAME, 0);
    VARIABLE(OP_get_arg, LOAD, IN_FRAME, -1);
    VARIABLE(OP_get_var_ref, LOAD, IN_CLOSURE, 0);
    VARIABLE(OP_put_loc, PUT, IN_FRAME, 0);
    VARIABLE(OP_put_arg, PUT, IN_FRAME, -1);
    VARIABLE(OP_put_var_ref, PUT, IN_CLOSURE, 0);
    case OP_get_loc8: case OP_get_loc_check: it.access = LOAD; it.place = IN_FRAME; break;
    case OP_get_var_ref_check: it.access = LOAD; it.place = IN_CLOSURE; break;
    case OP_put_loc8: it.access = PUT; it.place = IN_FRAME; break;
    case OP_put_loc_check: it.access = CHECKED_PUT; it.place = IN_FRAME; break;
    case OP_put_var_ref_check: it.access = CHECKED_PUT; it.place = IN_CLOSURE; break;
    case OP_push_minus1 ... OP_push_7:
        signed_operand = *code - OP_push_0;
    case OP_push_i8: case OP_push_i16: case OP_push_i32:
        return (Instruction){ OP_push_i32, signed_operand, LOAD, IMMEDIATE, 0, it.end };
    case OP_goto8: case OP_goto16: case OP_goto: it.opcode = OP_goto; goto jump;
    case OP_if_true8: case OP_if_true: it.opcode = OP_if_true; goto jump;
    case OP_if_false8: case OP_if_false: it.opcode = OP_if_false;
    jump:
        it.operand = at + 1 + signed_operand;
    }
    return it;
}

static bool is_variable(const Instruction *it) { return it->access == LOAD && it->place != IMMEDIATE; }

static bool writes_back(const Instruction *put, const Instruction *load)
{
    return put->access >= PUT && put->place == load->place && put->mask == load->mask && put->operand == load->operand;
}

static void set_left(Step *step, const Instruction *variable)
{
    step->left = variable->operand;
    step->left_mask = variable->mask;
}

static bool set_jump(Step *step, const Instruction *it, int at)
{
    step->jump = it->operand - at;
    return (it->opcode == OP_if_true || it->opcode == OP_if_false) && step->jump == it->operand - at;
}

/* Each planner returns the number of instructions that its step covers, or 0. */
typedef int Planner(Step *step, const Instruction *it, int at);

static int plan_binary(Step *step, const Instruction *it, int at)
{
    int loads = is_variable(it) && it[1].access == LOAD ? 2 : it->access == LOAD;
    if (loads == 2) {
        set_left(step, it);
        step->code = it++->place * PLACE_COUNT;
    }
    if (loads > 0) {
        step->right = it->operand;
        step->right_mask = it->mask;
        step->code += it++->place;
    }
    switch (step->detail = it->opcode) {
    case OP_add: step->code += ADD; return loads + 1;
    case OP_sub: step->code += SUBTRACT; return loads + 1;
    case OP_mul: step->code += MULTIPLY; return loads + 1;
    case OP_div: step->code += DIVIDE; return loads + 1;
    case OP_mod: step->code += REMAINDER; return loads + 1;
    case OP_get_array_el: step->code += GET_ELEMENT; return loads + 1;
    case OP_and: case OP_or: case OP_xor: case OP_shl: case OP_sar: case OP_shr: step->code += BITWISE; return loads + 1;
    case OP_lt: step->detail = LESS; break;
    case OP_lte: step->detail = LESS | EQUAL; break;
    case OP_gt: step->detail = GREATER; break;
    case OP_gte: step->detail = GREATER | EQUAL; break;
    case OP_eq: step->detail = EQUALITY | EQUAL; break;
    case OP_neq: step->detail = EQUALITY | (ANY_OUTCOME ^ EQUAL); break;
    case OP_strict_eq: step->detail = STRICT | EQUAL; break;
    case OP_strict_neq: step->detail = STRICT | (ANY_OUTCOME ^ EQUAL); break;
    default: return 0;
    }
    step->code += COMPARE;
    if (it[1].opcode == OP_if_false)
        step->detail ^= ANY_OUTCOME;
    return set_jump(step, it + 1, at) ? loads + 2 : 0;
}

static int plan_unary(Step *step, const Instruction *it, int at)
{
    int loads = is_variable(it);
    if (loads) {
        set_left(step, it);
        step->code = it++->place;
    }
    step->right = it->operand;
    if (it->opcode == OP_get_length || (it->opcode == OP_get_field && !__JS_AtomIsTaggedInt(it->operand))) {
        step->code += it->opcode == OP_get_length ? GET_LENGTH : GET_FIELD;
        return loads + 1;
    }
    int negations = it->opcode == OP_lnot;
    step->code += TEST;
    step->detail = (it[negations].opcode == OP_if_true) != negations;
    return set_jump(step, it + negations, at) ? loads + negations + 1 : 0;
}

static int plan_increment(Step *step, const Instruction *it, int at)
{
    set_left(step, it);
    if (it->opcode == OP_inc_loc || it->opcode == OP_dec_loc) {
        step->code = INCREMENT + IN_FRAME;
        step->right = it->opcode == OP_inc_loc ? 1 : -1;
        return 1;
    }
    if (!is_variable(it))
        return 0;
    int opcode = it[1].opcode;
    step->code = INCREMENT + it->place;
    step->right = opcode == OP_inc || opcode == OP_post_inc ? 1 : -1;
    if (opcode == OP_post_inc || opcode == OP_post_dec)
        return writes_back(it + 2, it) && it[3].opcode == OP_drop ? 4 : 0;
    if (opcode != OP_inc && opcode != OP_dec)
        return 0;
    if (writes_back(it + 2, it))
        return 3;
    return it[2].opcode == OP_dup && writes_back(it + 3, it) && it[4].opcode == OP_drop ? 5 : 0;
}

static int plan_variable(Step *step, const Instruction *it, int at)
{
    bool is_statement = it->opcode == OP_dup && it[1].access >= PUT && it[2].opcode == OP_drop;
    it += is_statement;
    if (!is_variable(it) && it->access < PUT)
        return 0;
    set_left(step, it);
    step->code = (it->access == LOAD ? PUSH : STORE) + it->place;
    step->detail = it->access == CHECKED_PUT;
    return is_statement ? 3 : 1;
}

static int plan_other(Step *step, const Instruction *it, int at)
{
    step->right = it->operand;
    switch (it->opcode) {
    case OP_push_i32: step->code = PUSH_IMMEDIATE; step->detail = JS_TAG_INT; return 1;
    case OP_push_bigint_i32: step->code = PUSH_IMMEDIATE; step->detail = JS_TAG_SHORT_BIG_INT; return 1;
    case OP_push_false: case OP_push_true:
        *step = (Step){ PUSH_IMMEDIATE, JS_TAG_BOOL, .right = it->opcode == OP_push_true };
        return 1;
    case OP_push_const: case OP_push_const8: step->code = PUSH_CONSTANT; return 1;
    case OP_get_var: step->code = PUSH_GLOBAL; return 1;
    case OP_set_loc_uninitialized: step->code = CLEAR; return 1;
    case OP_drop: step->code = DROP; return 1;
    case OP_goto: step->code = JUMP; return 1;
    case OP_put_array_el: step->code = PUT_ELEMENT; return 1;
    case OP_put_field: step->code = PUT_FIELD; return 1;
    case OP_get_field2: step->code = PEEK_FIELD; return !__JS_AtomIsTaggedInt(it->operand);
    case OP_call_method: step->code = CALL_BUILTIN; return it->operand == 1 || it->operand == 2;
    case OP_for_of_start: step->code = START_ITERATION; return 1;
    case OP_for_of_next: step->code = NEXT_ITEM; return 1;
    case OP_iterator_close: step->code = END_ITERATION; return 1;
    case OP_to_propkey2:
        step->code = PEEK_ELEMENT;
        return it[1].opcode == OP_dup2 && it[2].opcode == OP_get_array_el ? 3 : 0;
    default: return 0;
    }
}

static no_inline int plan_steps(JSContext *ctx, JSFunctionBytecode *b)
{
    static Planner *const planners[] = { plan_binary, plan_unary, plan_increment, plan_variable, plan_other };
    if (!(b->steps = js_calloc(ctx, b->byte_code_len, sizeof(Step))))
        return -1;
    Instruction it[SEQUENCE_MAX + 1];
    for (int i = 0; i <= SEQUENCE_MAX; i++)
        it[i] = decode(b, i == 0 ? 0 : it[i - 1].end);
    for (int at = 0; at < b->byte_code_len;) {
        for (int i = 0; i < countof(planners); i++) {
            Step step = { NO_STEP };
            int count = planners[i](&step, it, at);
            /* `yield*` needs a real iterator. */
            if (count == 0 || (step.code == START_ITERATION && (b->func_kind & JS_FUNC_GENERATOR)))
                continue;
            const Instruction *following = step.code == JUMP ? it : it + count;
            step.next = (following->opcode == OP_goto ? following->operand : it[count - 1].end) - at;
            b->steps[at] = step;
            break;
        }
        at = it->end;
        memmove(it, it + 1, SEQUENCE_MAX * sizeof *it);
        it[SEQUENCE_MAX] = decode(b, it[SEQUENCE_MAX].end);
    }
    return 0;
}

/* Runs a small built-in method without a call. The receiver and the method precede `argv`, which is consumed. */
INLINE bool call_builtin(JSContext *ctx, JSValue *argv, int argc, JSValue *result)
{
    JSObject *method = JS_VALUE_GET_OBJ(argv[-1]);
    if (!JS_IsObject(argv[-1]) || method->class_id != JS_CLASS_C_FUNCTION)
        return false;
    void *code = method->u.cfunc.c_function.generic;
    int magic = method->u.cfunc.magic;
    JSValue receiver = argv[-2], first = argv[0], last = argv[argc - 1];
    if ((code == js_math_min_max) & is_number(first) & is_number(last)) {
        double x = number_of(first), y = number_of(last);
        if (JS_VALUE_IS_BOTH_INT(first, last))
            *result = (INT(first) > INT(last)) == magic ? first : last;
        else
            *result = js_number(magic ? __builtin_wasm_max_f64(x, y) : __builtin_wasm_min_f64(x, y));
    } else if (argc == 2) {
        *result = js_int32((uint32_t)first * (uint32_t)last);
        return code == js_math_imul && JS_VALUE_IS_BOTH_INT(first, last);
    } else if ((method->u.cfunc.cproto == JS_CFUNC_f_f) & is_number(first)) {
        *result = js_number(method->u.cfunc.c_function.f_f(number_of(first)));
    } else if (code == js_array_push && !magic) {
        JSObject *array = dense_array(ctx, receiver);
        if (!array || array->u.array.count == array->u.array.u1.size)
            return false;
        array->u.array.u.values[array->u.array.count++] = first;
        *result = array->prop[0].u.value = js_int32(array->u.array.count);
    } else if (code == js_string_charCodeAt && TAG(receiver) == JS_TAG_STRING
               && first < JS_VALUE_GET_STRING(receiver)->len) {
        *result = js_int32(string_get(JS_VALUE_GET_STRING(receiver), first));
    } else {
        return false;
    }
    return true;
}
