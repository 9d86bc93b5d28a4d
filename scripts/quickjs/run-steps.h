/* Runs steps (see `steps.h`) until one does not apply. It is included in the loop of `JS_CallInternal`. */

#define FRAME_SLOT(side) ((JSValue *)((char *)(var_buf + step->side) + (to_arguments & step->side##_mask)))
#define CLOSURE_SLOT(side) (var_refs[step->side]->pvalue)
#define NEXT { step += step->next; continue; }
#define JUMP_IF(condition) { int32_t jump = step->jump, next = step->next; step += (condition) ? jump : next; continue; }
#define RESULT(value) { *top = (value); sp = top + 1; NEXT }

/* These cases borrow the operands as `left` and `right`. Those between `top` and `sp` must be released. */
#define WITH_SLOT(code) \
    case code + IN_FRAME: slot = FRAME_SLOT(left); goto run_##code; \
    case code + IN_CLOSURE: slot = CLOSURE_SLOT(left); \
    run_##code
#define WITH_OPERAND(code) \
    case code + IN_FRAME: top = sp; left = *FRAME_SLOT(left); goto run_##code; \
    case code + IN_CLOSURE: top = sp; left = *CLOSURE_SLOT(left); goto run_##code; \
    case code + ON_STACK: top = sp - 1; left = *top; \
    run_##code
#define WITH_RIGHT(code, place, load_left) \
    case code + place * PLACE_COUNT + IN_FRAME: load_left; right = *FRAME_SLOT(right); goto run_##code; \
    case code + place * PLACE_COUNT + IN_CLOSURE: load_left; right = *CLOSURE_SLOT(right); goto run_##code; \
    case code + place * PLACE_COUNT + IMMEDIATE: load_left; right = js_int32(step->right); goto run_##code;
#define WITH_OPERANDS(code) \
    WITH_RIGHT(code, ON_STACK, top = sp - 1; left = *top) \
    WITH_RIGHT(code, IN_FRAME, top = sp; left = *FRAME_SLOT(left)) \
    WITH_RIGHT(code, IN_CLOSURE, top = sp; left = *CLOSURE_SLOT(left)) \
    case code: top = sp - 2; left = top[0]; right = top[1]; \
    run_##code

#define BOTH_INTEGERS (((left | right) >> 32) == 0)
#define BOTH_NUMBERS (is_number(left) & is_number(right))
#define ARITHMETIC(operator, is_exact) \
    wide = (int64_t)INT(left) operator INT(right); \
    if (likely(((left | right | (wide + 0x80000000LL)) >> 32 == 0) & (is_exact))) \
        RESULT(js_int32(wide)) \
    if (BOTH_NUMBERS) \
        RESULT(js_number(number_of(left) operator number_of(right))) \
    goto bigints
#define READ_TYPED(class, box, pointer) \
    case class: \
        if (index >= object->u.array.count) \
            break; \
        value = box(object->u.array.u.pointer[index]); \
        goto replace_object
#define WRITE_TYPED(is_valid, pointer, item) \
    if (!(can_store(object, index) & (is_valid))) \
        goto declined; \
    object->u.array.u.pointer[index] = item; \
    break

const Step *step = b->steps + (pc - b->byte_code_buf);
for (;;) {
    JSValue left, right, value, *top, *slot;
    JSObject *object;
    JSProperty *property;
    uint32_t index;
    int64_t wide;
    int outcome;

    switch (step->code) {
    case PUSH_IMMEDIATE:
        *sp++ = JS_MKVAL(step->detail, step->right);
        NEXT
    case PUSH_CONSTANT:
        *sp++ = js_dup(b->cpool[step->right]);
        NEXT
    case PUSH_GLOBAL:
        property = find_value(JS_VALUE_GET_OBJ(ctx->global_obj), step->right);
        if (!property || JS_VALUE_GET_OBJ(ctx->global_var_obj)->shape->prop_count)
            break;
        *sp++ = js_dup(property->u.value);
        NEXT
    WITH_SLOT(PUSH):
        if (unlikely(JS_IsUninitialized(*slot)))
            break;
        *sp++ = js_dup(*slot);
        NEXT
    WITH_SLOT(STORE):
        if (unlikely(JS_IsUninitialized(*slot) & step->detail))
            break;
        set_value(ctx, slot, *--sp);
        NEXT
    WITH_SLOT(INCREMENT):
        wide = (int64_t)INT(*slot) + step->right;
        if (unlikely((*slot | (wide + 0x80000000LL)) >> 32))
            break;
        *slot = js_int32(wide);
        NEXT
    case CLEAR:
        set_value(ctx, var_buf + step->right, JS_UNINITIALIZED);
        NEXT
    case DROP:
        JS_FreeValueRT(rt, *--sp);
        NEXT
    case JUMP:
        NEXT
    WITH_OPERAND(TEST):
        if ((uint32_t)TAG(left) > JS_TAG_UNDEFINED)
            break;
        sp = top;
        JUMP_IF((INT(left) != 0) == step->detail)

    WITH_OPERANDS(ADD):
        ARITHMETIC(+, true);
    WITH_OPERANDS(SUBTRACT):
        ARITHMETIC(-, true);
    WITH_OPERANDS(MULTIPLY):
        /* Zero times a negative number is -0. */
        ARITHMETIC(*, (wide != 0) | ((INT(left) | INT(right)) >= 0));
    WITH_OPERANDS(DIVIDE):
        if (BOTH_NUMBERS)
            RESULT(js_number(number_of(left) / number_of(right)))
        goto bigints;
    WITH_OPERANDS(REMAINDER):
        if ((left | right | (right - 1)) <= INT32_MAX)
            RESULT(js_int32((uint32_t)left % (uint32_t)right))
        if (BOTH_NUMBERS)
            RESULT(remainder_of(number_of(left), number_of(right)))
        goto bigints;
    WITH_OPERANDS(BITWISE):
        if (unlikely(!BOTH_INTEGERS)) {
            if (!(BOTH_NUMBERS & (fabs(number_of(left)) + fabs(number_of(right)) < 0x1p63)))
                goto bigints;
            left = (int64_t)number_of(left);
            right = (int64_t)number_of(right);
        }
        switch (step->detail) {
        case OP_and: RESULT(js_int32(left & right))
        case OP_or: RESULT(js_int32(left | right))
        case OP_xor: RESULT(js_int32(left ^ right))
        case OP_shl: RESULT(js_int32((uint32_t)left << (right & 31)))
        case OP_sar: RESULT(js_int32(INT(left) >> (right & 31)))
        default: RESULT(js_uint32((uint32_t)left >> (right & 31)))
        }
    bigints:
        value = small_bigint_operation(ctx, step->detail, left, right);
    replace_operands:
        if (value == DECLINED)
            break;
        while (sp > top)
            JS_FreeValueRT(rt, *--sp);
        RESULT(value)

    WITH_OPERANDS(COMPARE):
        if (likely(BOTH_INTEGERS)) {
            outcome = 1 << ((INT(left) >= INT(right)) + (INT(left) > INT(right)));
        } else if (BOTH_NUMBERS) {
            outcome = outcome_of(number_of(left), number_of(right));
        } else {
            if (!(outcome = compare_others(ctx, step->detail, left, right)))
                break;
            while (sp > top)
                JS_FreeValueRT(rt, *--sp);
        }
        sp = top;
        JUMP_IF(outcome & step->detail)

    case PEEK_ELEMENT:
        top = sp;
        left = sp[-2];
        right = sp[-1];
        goto run_GET_ELEMENT;
    WITH_OPERANDS(GET_ELEMENT):
        if (likely((~left | right) >> 32 == 0)) { /* An object and an integer. */
            object = JS_VALUE_GET_OBJ(left);
            index = INT(right);
            switch (object->class_id) {
            READ_TYPED(JS_CLASS_ARRAY, js_dup, values);
            READ_TYPED(JS_CLASS_INT8_ARRAY, js_int32, int8_ptr);
            READ_TYPED(JS_CLASS_UINT8_ARRAY, js_int32, uint8_ptr);
            READ_TYPED(JS_CLASS_INT16_ARRAY, js_int32, int16_ptr);
            READ_TYPED(JS_CLASS_UINT16_ARRAY, js_int32, uint16_ptr);
            READ_TYPED(JS_CLASS_INT32_ARRAY, js_int32, int32_ptr);
            READ_TYPED(JS_CLASS_UINT32_ARRAY, js_uint32, uint32_ptr);
            READ_TYPED(JS_CLASS_FLOAT64_ARRAY, js_number, double_ptr);
            }
        }
        value = other_element(ctx, left, right);
        goto replace_operands;
    replace_object:
        if (unlikely((JS_REF_COUNT(object) -= top != sp) == 0))
            js_free_value_rt(rt, left);
        RESULT(value)

    case PUT_ELEMENT:
        if ((~sp[-3] >> 32) | (sp[-2] >> 31)) /* Not an object and a natural number. */
            break;
        object = JS_VALUE_GET_OBJ(sp[-3]);
        index = INT(sp[-2]);
        value = sp[-1];
        switch (object->class_id) {
        case JS_CLASS_INT8_ARRAY: case JS_CLASS_UINT8_ARRAY: WRITE_TYPED(TAG(value) == JS_TAG_INT, uint8_ptr, value);
        case JS_CLASS_INT16_ARRAY: case JS_CLASS_UINT16_ARRAY: WRITE_TYPED(TAG(value) == JS_TAG_INT, uint16_ptr, value);
        case JS_CLASS_INT32_ARRAY: case JS_CLASS_UINT32_ARRAY: WRITE_TYPED(TAG(value) == JS_TAG_INT, uint32_ptr, value);
        case JS_CLASS_FLOAT64_ARRAY: WRITE_TYPED(is_number(value), double_ptr, number_of(value));
        case JS_CLASS_ARRAY:
            if (likely(index < object->u.array.count)) {
                set_value(ctx, object->u.array.u.values + index, value);
                break;
            }
            /* Falls through, because an array with holes keeps its items as properties. */
        default:
            if (!replace_value(ctx, object, __JS_AtomFromUInt32(index), value))
                goto declined;
        }
        sp -= 3;
        JS_FreeValueRT(rt, JS_MKPTR(JS_TAG_OBJECT, object));
        NEXT

    case PEEK_FIELD:
        top = sp;
        left = sp[-1];
        goto run_GET_FIELD;
    WITH_OPERAND(GET_FIELD):
        object = JS_VALUE_GET_OBJ(left);
        if (!JS_IsObject(left) || !(property = find_value(object, step->right)))
            break;
        value = js_dup(property->u.value);
        goto replace_object;
    case PUT_FIELD:
        object = JS_VALUE_GET_OBJ(sp[-2]);
        if (!JS_IsObject(sp[-2]) || !replace_value(ctx, object, step->right, sp[-1]))
            break;
        sp -= 2;
        JS_FreeValueRT(rt, JS_MKPTR(JS_TAG_OBJECT, object));
        NEXT
    WITH_OPERAND(GET_LENGTH):
        object = JS_VALUE_GET_OBJ(left);
        if (JS_IsObject(left) && object->class_id == JS_CLASS_ARRAY) {
            value = object->prop[0].u.value;
            goto replace_object;
        }
        value = other_length(left);
        goto replace_operands;

    case CALL_BUILTIN:
        top = sp - step->right - 2;
        if (!call_builtin(ctx, top + 2, step->right, &value))
            break;
        JS_FreeValueRT(rt, top[0]);
        JS_FreeValueRT(rt, JS_MKPTR(JS_TAG_OBJECT, JS_VALUE_GET_OBJ(top[1])));
        RESULT(value)

    case START_ITERATION:
        if (!iterates_plainly(ctx, sp[-1]))
            break;
        *sp++ = JS_MKVAL(TAG_POSITION, 0);
        *sp++ = JS_NewCatchOffset(ctx, 0);
        NEXT
    case NEXT_ITEM:
        slot = sp - 3 - step->right;
        object = JS_VALUE_GET_OBJ(slot[0]);
        if (!(JS_IsObject(slot[0]) & (TAG(slot[1]) == TAG_POSITION)) || (uint32_t)slot[1] >= object->u.array.count)
            break;
        *sp++ = js_dup(object->u.array.u.values[(uint32_t)slot[1]++]);
        *sp++ = JS_FALSE;
        NEXT
    case END_ITERATION:
        if (TAG(sp[-2]) != TAG_POSITION)
            break;
        sp -= 3;
        JS_FreeValueRT(rt, *sp);
        NEXT
    }
    break;
}
declined:
pc = b->byte_code_buf + (step - b->steps);
