/* Divide and conquer for long BigInts. QuickJS alone takes quadratic time to multiply, divide, read and print them. */

#define SHORT_LIMBS 32

/* The sandbox ends a program at its memory limit before an allocation of these sizes can fail. */
static void *allocated(void *memory)
{
    if (!memory)
        abort();
    return memory;
}

static js_limb_t *new_limbs(int count) { return allocated(calloc(count, sizeof(js_limb_t))); }

/* The result must fit, in both functions. */
static void add_limbs(js_limb_t *to, const js_limb_t *limbs, int count)
{
    for (bool carry = js_mp_add(to, to, limbs, count, 0); carry; count++)
        carry = ++to[count] == 0;
}

static void subtract_limbs(js_limb_t *from, const js_limb_t *limbs, int count)
{
    for (bool borrow = js_mp_sub(from, from, limbs, count, 0); borrow; count++)
        borrow = from[count]-- == 0;
}

/* Karatsuba's method. */
static void multiply_limbs(js_limb_t *product, const js_limb_t *a, int na, const js_limb_t *b, int nb)
{
    if (na < nb)
        return multiply_limbs(product, b, nb, a, na);
    if (nb < SHORT_LIMBS)
        return js_mp_mul_basecase(product, a, na, b, nb);
    int half = (na + 1) / 2, upper = na + nb - half;
    js_limb_t *middle = new_limbs(4 * half + 4), *sum_a = middle + 2 * half + 2, *sum_b = sum_a + half + 1;
    if (nb <= half) {
        multiply_limbs(product, a, half, b, nb);
        memset(product + half + nb, 0, (na - half) * sizeof *a);
        multiply_limbs(middle, a + half, na - half, b, nb);
    } else {
        multiply_limbs(product, a, half, b, half);
        multiply_limbs(product + 2 * half, a + half, na - half, b + half, nb - half);
        add_limbs(memcpy(sum_a, a, half * sizeof *a), a + half, na - half);
        add_limbs(memcpy(sum_b, b, half * sizeof *b), b + half, nb - half);
        multiply_limbs(middle, sum_a, half + 1, sum_b, half + 1);
        subtract_limbs(middle, product, 2 * half);
        subtract_limbs(middle, product + 2 * half, upper - half);
    }
    add_limbs(product + half, middle, min_int(upper, 2 * half + 2));
    free(middle);
}

/* As `js_mp_divnorm`: the top bit of `b` is set, the quotient has `na - nb + 1` limbs, and `a` keeps the remainder. */
static void divide_limbs(js_limb_t *quotient, js_limb_t *a, int na, const js_limb_t *b, int nb)
{
    int count = na - nb + 1, ignored = nb - count;
    if (min_int(count, nb) < 2 * SHORT_LIMBS)
        return js_mp_divnorm(quotient, a, na, b, nb);
    if (ignored <= 0) {
        int half = count / 2;
        divide_limbs(quotient + half, a + half, na - half, b, nb);
        js_limb_t shared = quotient[half];
        divide_limbs(quotient, a, nb + half, b, nb);
        quotient[half] = shared;
        return;
    }
    /* The leading limbs give a quotient that is right or slightly too large. */
    divide_limbs(quotient, a + ignored, na - ignored, b + ignored, count);
    js_limb_t one = 1, *excess = new_limbs(nb);
    multiply_limbs(excess, quotient, count, b, ignored);
    for (bool is_negative = js_mp_sub(a, a, excess, nb, 0); is_negative; is_negative = !js_mp_add(a, a, b, nb, 0))
        subtract_limbs(quotient, &one, 1);
    free(excess);
}

/* 10 to the power of 2 to the power of `level`. */
static JSBigInt *power_of_ten(JSContext *ctx, int level)
{
    static JSBigInt *powers[32];
    if (!powers[level]) {
        JSBigInt *root = level == 0 ? NULL : power_of_ten(ctx, level - 1);
        powers[level] = allocated(root ? js_bigint_mul(ctx, root, root) : js_bigint_new_si(ctx, 10));
    }
    return powers[level];
}

static JSBigInt *read_long_decimal(JSContext *ctx, const char *text, int length, bool is_negative)
{
    int level = 31 - clz32(length * 2 / 3), leading = length - (1 << level);
    char *head = allocated(js_strndup(ctx, text, leading));
    JSBigInt *high = allocated(js_bigint_from_string(ctx, head, 10));
    JSBigInt *low = allocated(js_bigint_from_string(ctx, text + leading, 10));
    JSBigInt *scaled = allocated(js_bigint_mul(ctx, high, power_of_ten(ctx, level)));
    JSBigInt *sum = allocated(js_bigint_add(ctx, scaled, low, false));
    JSBigInt *result = is_negative ? js_bigint_neg(ctx, sum) : sum;
    void *used[] = { head, high, low, scaled, is_negative ? sum : NULL };
    for (int i = 0; i < countof(used); i++)
        js_free(ctx, used[i]);
    return result;
}

static JSValue print_long_decimal(JSContext *ctx, JSBigInt *number)
{
    /* A limb has more than nine digits, so the lower part has at most two thirds of them. */
    int level = 31 - clz32(number->len * 6);
    bool is_negative = js_bigint_sign(number);
    JSBigInt *high = allocated(js_bigint_divrem(ctx, number, power_of_ten(ctx, level), false));
    JSBigInt *scaled = allocated(js_bigint_mul(ctx, high, power_of_ten(ctx, level)));
    JSBigInt *low = allocated(js_bigint_add(ctx, is_negative ? scaled : number, is_negative ? number : scaled, true));
    JSValue tail = js_bigint_to_string1(ctx, JS_MKPTR(JS_TAG_BIG_INT, low), 10);
    StringBuffer text;
    string_buffer_init(ctx, &text, 0);
    string_buffer_concat_value_free(&text, js_bigint_to_string1(ctx, JS_MKPTR(JS_TAG_BIG_INT, high), 10));
    string_buffer_fill(&text, '0', (1 << level) - ((JSString *)allocated(JS_VALUE_GET_PTR(tail)))->len);
    string_buffer_concat_value_free(&text, tail);
    js_free(ctx, high);
    js_free(ctx, scaled);
    js_free(ctx, low);
    return string_buffer_end(&text);
}
