/* Array operations that V8 does in constant time or with one copy, so that solutions rely on their speed. */

/* An ordinary array without other properties. It may end in holes, as `new Array(n)` does. */
INLINE JSObject *plain_array(JSContext *ctx, JSValue value)
{
    JSObject *array = JS_VALUE_GET_OBJ(value);
    if (!JS_IsObject(value))
        return NULL;
    bool is_plain = (array->shape == ctx->array_shape) & (array->class_id == JS_CLASS_ARRAY) & array->fast_array;
    return is_plain & array->extensible & ctx->std_array_prototype ? array : NULL;
}

INLINE JSObject *dense_array(JSContext *ctx, JSValue value)
{
    JSObject *array = plain_array(ctx, value);
    return array && array->prop[0].u.value == js_int32(array->u.array.count) ? array : NULL;
}

/* `shift` leaves the first slot unused, where QuickJS would move all other items. */
static bool take_item(JSContext *ctx, JSValue value, bool is_first, JSValue *item)
{
    JSObject *array = dense_array(ctx, value);
    if (!array || array->u.array.count == 0)
        return false;
    array->prop[0].u.value = js_int32(--array->u.array.count);
    *item = array->u.array.u.values[is_first ? 0 : array->u.array.count];
    array->u.array.u.values += is_first;
    array->u.array.skipped += is_first;
    array->u.array.u1.size -= is_first;
    return true;
}

/* Moves the items so that `skipped` unused slots precede them. */
static void move_items(JSObject *array, uint32_t skipped)
{
    int distance = skipped - array->u.array.skipped;
    JSValue *items = array->u.array.u.values;
    array->u.array.u.values = memmove(items + distance, items, array->u.array.count * sizeof *items);
    array->u.array.u1.size -= distance;
    array->u.array.skipped = skipped;
}

/* `unshift` leaves room for further items. */
static JSValue prepend_items(JSContext *ctx, JSValue value, int count, JSValue *items)
{
    JSObject *array = dense_array(ctx, value);
    if (!array)
        return DECLINED;
    if (array->u.array.skipped < count) {
        uint32_t room = count + array->u.array.count / 4, needed = room + array->u.array.count;
        if (needed > array->u.array.u1.size && expand_fast_array(ctx, array, needed))
            return JS_EXCEPTION;
        move_items(array, room);
    }
    for (int i = count - 1; i >= 0; i--)
        *--array->u.array.u.values = js_dup(items[i]);
    array->u.array.skipped -= count;
    array->u.array.u1.size += count;
    return array->prop[0].u.value = js_int32(array->u.array.count += count);
}

/* Turns the holes before `end` into items, which the caller overwrites. */
static bool extend_items(JSContext *ctx, JSObject *array, int64_t end)
{
    if (end > INT32_MAX || (end > array->u.array.u1.size && expand_fast_array(ctx, array, end)))
        return false;
    while (array->u.array.count < end)
        array->u.array.u.values[array->u.array.count++] = JS_UNDEFINED;
    if (number_of(array->prop[0].u.value) < end)
        array->prop[0].u.value = js_int32(end);
    return true;
}

static bool fill_items(JSContext *ctx, JSValue value, int64_t start, int64_t end, JSValue item)
{
    JSObject *array = plain_array(ctx, value);
    if (!array || start > array->u.array.count || !extend_items(ctx, array, end))
        return false;
    for (uint32_t i = start; i < end; i++)
        set_value(ctx, array->u.array.u.values + i, js_dup(item));
    return true;
}

/* For `splice`. Only the items outside the overlap gain or lose a reference. */
static bool copy_items(JSContext *ctx, JSValue value, int64_t to, int64_t from, int64_t count)
{
    JSObject *array = dense_array(ctx, value);
    if (!array || count <= 0 || from + count > array->u.array.count || !extend_items(ctx, array, to + count))
        return false;
    JSValue *items = array->u.array.u.values;
    int outside = min_int64(count, llabs(to - from));
    for (int i = 0; i < outside; i++) {
        js_dup(items[to > from ? from + i : from + count - 1 - i]);
        JS_FreeValue(ctx, items[to > from ? to + count - 1 - i : to + i]);
    }
    memmove(items + to, items + from, count * sizeof *items);
    return true;
}

/* For `indexOf` and `includes`: skips the items that are certainly not the wanted integer. */
static int64_t skip_other_integers(const JSValue *items, int64_t from, uint32_t count, JSValue wanted)
{
    if (TAG(wanted) == JS_TAG_INT)
        while (from < count && (items[from] ^ wanted) - 1 < UINT32_MAX)
            from++;
    return from;
}

/* Whether iterating only reads the array's items, so that no iterator object is needed. */
static no_inline bool iterates_plainly(JSContext *ctx, JSValue value)
{
    if (!plain_array(ctx, value))
        return false;
    JSProperty *start = find_value(ctx->array_shape->proto, JS_ATOM_Symbol_iterator);
    JSProperty *next = find_value(JS_VALUE_GET_OBJ(ctx->class_proto[JS_CLASS_ARRAY_ITERATOR]), JS_ATOM_next);
    return start && start->u.value == ctx->array_proto_values && next && JS_IsObject(next->u.value)
        && is_builtin(JS_VALUE_GET_OBJ(next->u.value), js_array_iterator_next);
}

/* `iteration` is an iterator and its `next`, or an array and a position. */
static JSValue next_item(JSContext *ctx, JSValue *iteration, int *done)
{
    if (TAG(iteration[1]) != TAG_POSITION)
        return JS_IteratorNext(ctx, iteration[0], iteration[1], 0, NULL, done);
    *done = (uint32_t)iteration[1] >= number_of(JS_VALUE_GET_OBJ(iteration[0])->prop[0].u.value);
    return *done ? JS_UNDEFINED : JS_GetPropertyUint32(ctx, iteration[0], iteration[1]++);
}

/* Whether defining the item at `index` only appends it, as in `map`, `slice`, `split` and spreading. */
static bool appends_item(JSContext *ctx, JSValue value, int64_t index, int flags)
{
    JSObject *array = plain_array(ctx, value);
    return array && (index == array->u.array.count) & ((flags & ~JS_PROP_THROW) == JS_PROP_C_W_E);
}
