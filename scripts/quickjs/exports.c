/*
 * The module's interface to `sandbox/wasm/javascript/quickjs.ts`. A value crosses it as the address of a box. The host
 * frees the boxes that it receives, except the arguments of its own functions.
 */

#define EXPORT(type, name) __attribute__((export_name(#name))) type name
#define IMPORT(type, name) __attribute__((import_module("env"), import_name(#name))) type name
#define HOST_ARGUMENTS_MAX 4

IMPORT(JSValue *, host_call)(int letter, int argc, JSValue **argv);
IMPORT(void, host_promise_rejection)(JSValue *promise, JSValue *reason, int is_handled);
IMPORT(char *, host_module_normalize)(const char *base, const char *name);
IMPORT(char *, host_module_load)(const char *name, size_t *length);

static JSContext *context;

static JSValue *box(JSValue value) { return memcpy(allocated(malloc(sizeof value)), &value, sizeof value); }

static JSValue call_host(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv, int letter)
{
    JSValue *boxes[HOST_ARGUMENTS_MAX] = { argv, argv + 1, argv + 2, argv + 3 };
    JSValue *returned = host_call(letter, min_int(argc, HOST_ARGUMENTS_MAX), boxes);
    JSValue result = returned ? *returned : JS_EXCEPTION;
    free(returned);
    return result;
}

static void track_rejection(JSContext *ctx, JSValueConst promise, JSValueConst reason, bool is_handled, void *opaque)
{
    host_promise_rejection(box(js_dup(promise)), box(js_dup(reason)), is_handled);
}

static JSValue compile_module(const char *source, size_t length, const char *file, bool is_main)
{
    JSValue module = JS_Eval(context, source, length, file, JS_EVAL_TYPE_MODULE | JS_EVAL_FLAG_COMPILE_ONLY);
    const char *slash = strrchr(file, '/');
    if (JS_IsException(module) || !slash)
        return module;
    JSValue meta = JS_GetImportMeta(context, JS_VALUE_GET_PTR(module));
    JS_SetPropertyStr(context, meta, "dirname", JS_NewStringLen(context, file, slash - file));
    JS_SetPropertyStr(context, meta, "filename", JS_NewString(context, file));
    JS_SetPropertyStr(context, meta, "main", js_bool(is_main));
    JS_SetPropertyStr(context, meta, "url", JS_ConcatString3(context, "file://", JS_NewString(context, file), ""));
    JS_FreeValue(context, meta);
    return module;
}

static char *name_module(JSContext *ctx, const char *base, const char *name, void *opaque)
{
    char *found = host_module_normalize(base, name), *copy = found ? js_strdup(ctx, found) : NULL;
    free(found);
    return copy;
}

static JSModuleDef *load_module(JSContext *ctx, const char *name, void *opaque)
{
    size_t length;
    char *source = host_module_load(name, &length);
    JSValue module = source ? compile_module(source, length, name, false) : JS_EXCEPTION;
    free(source);
    /* The context's list of modules keeps it. */
    JS_FreeValue(ctx, module);
    return JS_IsException(module) ? NULL : JS_VALUE_GET_PTR(module);
}

EXPORT(int, qjs_execute_pending_job)(void)
{
    JSContext *ctx;
    return JS_ExecutePendingJob(context->rt, &ctx);
}

static JSValue run_job(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv)
{
    int result = qjs_execute_pending_job();
    return result < 0 ? JS_EXCEPTION : js_bool(result);
}

/* Returns 0 for pending, 1 for fulfilled or 2 for rejected, and the result. */
static JSValue get_promise_state(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv)
{
    return JS_NewArrayFrom(ctx, 2, (JSValue[]){ js_int32(JS_PromiseState(ctx, *argv)), JS_PromiseResult(ctx, *argv) });
}

/* Starts the interpreter, and returns the guest's `host` object with the functions that need no host. */
EXPORT(JSValue *, qjs_init)(size_t stack_bytes)
{
    static const JSCFunctionListEntry helpers[] = {
        JS_CFUNC_DEF("compareByRank", 3, compare_by_rank),
        JS_CFUNC_DEF("decodeBytes", 2, decode_bytes),
        JS_CFUNC_DEF("lastMatch", 0, get_last_match),
        JS_CFUNC_DEF("promiseState", 1, get_promise_state),
        JS_CFUNC_DEF("runJob", 0, run_job),
    };
    JSRuntime *rt = allocated(JS_NewRuntime());
    context = allocated(JS_NewContext(rt));
    JS_SetMaxStackSize(rt, stack_bytes);
    JS_SetModuleLoaderFunc(rt, name_module, load_module, NULL);
    JS_SetHostPromiseRejectionTracker(rt, track_rejection, NULL);
    for (int code = 0; code < countof(characters); code++)
        characters[code] = js_new_string8_len(context, &(char){ code }, 1);
    JSValue host = JS_NewObject(context);
    JS_SetPropertyFunctionList(context, host, helpers, countof(helpers));
    return box(host);
}

EXPORT(JSValue *, qjs_eval)(const char *source, size_t length, const char *file, int type)
{
    if (type != JS_EVAL_TYPE_MODULE)
        return box(JS_Eval(context, source, length, file, type));
    JSValue module = compile_module(source, length, file, true);
    return box(JS_IsException(module) ? module : JS_EvalFunction(context, module));
}

EXPORT(bool, qjs_compiles)(const char *source, size_t length, const char *file, int type)
{
    JSValue compiled = JS_Eval(context, source, length, file, type | JS_EVAL_FLAG_COMPILE_ONLY);
    JS_FreeValue(context, compiled);
    return !JS_IsException(compiled);
}

EXPORT(JSValue *, qjs_call)(JSValue *function, JSValue *receiver, int argc, JSValue **boxes)
{
    JSValue argv[argc + 1];
    for (int i = 0; i < argc; i++)
        argv[i] = *boxes[i];
    return box(JS_Call(context, *function, *receiver, argc, argv));
}

EXPORT(double, qjs_get_float64)(JSValue *value)
{
    double number;
    return JS_ToFloat64(context, &number, *value) ? NAN : number;
}

EXPORT(JSValue *, qjs_get_typed_array_buffer)(JSValue *array, size_t *offset, size_t *length, size_t *item_bytes)
{
    return box(JS_GetTypedArrayBuffer(context, *array, offset, length, item_bytes));
}

EXPORT(JSValue *, qjs_new_host_function)(int letter)
{
    return box(JS_NewCFunctionMagic(context, call_host, "host", 0, JS_CFUNC_generic_magic, letter));
}

EXPORT(int, qjs_set_prop_string)(JSValue *object, const char *name, JSValue *value)
{
    return JS_SetPropertyStr(context, *object, name, js_dup(*value));
}

EXPORT(int, qjs_set_prop_uint32)(JSValue *object, uint32_t index, JSValue *value)
{
    return JS_SetPropertyUint32(context, *object, index, js_dup(*value));
}

EXPORT(void *, wasm_malloc)(size_t size) { return malloc(size); }
EXPORT(void, wasm_free)(void *memory) { free(memory); }
EXPORT(void, qjs_run_gc)(void) { JS_RunGC(context->rt); }
EXPORT(void, qjs_free_value)(JSValue *value) { JS_FreeValue(context, *value); free(value); }
EXPORT(void, qjs_free_cstring)(const char *text) { JS_FreeCString(context, text); }
EXPORT(void, qjs_throw)(JSValue *value) { JS_Throw(context, js_dup(*value)); }
EXPORT(JSValue *, qjs_dup_value)(JSValue *value) { return box(js_dup(*value)); }
EXPORT(JSValue *, qjs_get_exception)(void) { return box(JS_GetException(context)); }
EXPORT(JSValue *, qjs_get_undefined)(void) { return box(JS_UNDEFINED); }
EXPORT(JSValue *, qjs_get_true)(void) { return box(JS_TRUE); }
EXPORT(JSValue *, qjs_get_false)(void) { return box(JS_FALSE); }
EXPORT(JSValue *, qjs_new_array)(void) { return box(JS_NewArray(context)); }
EXPORT(JSValue *, qjs_new_number)(double number) { return box(js_number(number)); }
EXPORT(JSValue *, qjs_new_string)(const char *text, size_t size) { return box(JS_NewStringLen(context, text, size)); }
EXPORT(JSValue *, qjs_new_uint8_array)(uint8_t *at, size_t size) { return box(JS_NewUint8ArrayCopy(context, at, size)); }
EXPORT(JSValue *, qjs_get_prop_string)(JSValue *of, char *name) { return box(JS_GetPropertyStr(context, *of, name)); }
EXPORT(const char *, qjs_get_string_len)(JSValue *value, size_t *size) { return JS_ToCStringLen(context, size, *value); }
EXPORT(void *, qjs_get_array_buffer)(JSValue *buffer, size_t *size) { return JS_GetArrayBuffer(context, size, *buffer); }
EXPORT(void *, qjs_get_value_ptr)(JSValue *value) { return JS_VALUE_GET_PTR(*value); }
EXPORT(int, qjs_get_bool)(JSValue *value) { return JS_ToBool(context, *value); }
EXPORT(bool, qjs_is_string)(JSValue *value) { return JS_IsString(*value); }
EXPORT(bool, qjs_is_exception)(JSValue *value) { return JS_IsException(*value); }
EXPORT(bool, qjs_is_job_pending)(void) { return JS_IsJobPending(context->rt); }
