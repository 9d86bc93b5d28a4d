/*
 * The functions of `Math` whose last bit differs between musl and V8, which uses fdlibm's formulas. That bit decides
 * `Math.floor(Math.log(n) / Math.log(3))`. Special arguments are left to musl.
 *
 * The formulas and constants: Copyright (C) 1993-2004 by Sun Microsystems, Inc. All rights reserved. Permission to use,
 * copy, modify, and distribute this software is freely granted, provided that this notice is preserved.
 */

static const double LN2_HIGH = 6.93147180369123816490e-01, LN2_LOW = 1.90821492927058770002e-10;

static int32_t high_word(double x) { return float64_as_uint64(fabs(x)) >> 32; }

/* Returns `f` such that x = 2^k (1 + f), where 1 + f is between the roots of 1/2 and 2. */
static double reduce_logarithm(double x, int *k, int32_t *fraction_bits)
{
    double m = frexp(x, k);
    *fraction_bits = high_word(m) & 0xfffff;
    if ((*fraction_bits + 0x95f64) & 0x100000)
        return m - 1;
    --*k;
    return 2 * m - 1;
}

static double logarithm_series(double s)
{
    double z = s * s, w = z * z;
    return z * (6.666666666666735130e-01
                + w * (2.857142874366239149e-01 + w * (1.818357216161805012e-01 + w * 1.479819860511658591e-01)))
        + w * (3.999999999940941908e-01 + w * (2.222219843214978396e-01 + w * 1.531383769920937332e-01));
}

static double v8_log(double x)
{
    if (!(x > 0 && isfinite(x)))
        return log(x);
    int k, bits;
    double f = reduce_logarithm(x, &k, &bits), s = f / (2 + f), half_square = 0.5 * f * f;
    if (((bits + 2) & 0xfffff) < 3)
        return k * LN2_HIGH - ((f * f * (0.5 - 0.33333333333333333 * f) - k * LN2_LOW) - f);
    if (((bits - 0x6147a) | (0x6b851 - bits)) > 0)
        return k * LN2_HIGH - ((half_square - (s * (half_square + logarithm_series(s)) + k * LN2_LOW)) - f);
    return k * LN2_HIGH - ((s * (f - logarithm_series(s)) - k * LN2_LOW) - f);
}

static double v8_log2(double x)
{
    static const double INVERSE_HIGH = 1.44269504072144627571e+00, INVERSE_LOW = 1.67517131648865118353e-10;
    if (!(x > 0 && isfinite(x)))
        return log(x);
    int k, bits;
    double f = reduce_logarithm(x, &k, &bits), s = f / (2 + f), half_square = 0.5 * f * f;
    double high = uint64_as_float64(float64_as_uint64(f - half_square) >> 32 << 32);
    double low = (f - high) - half_square + s * (half_square + logarithm_series(s));
    double sum = k + high * INVERSE_HIGH;
    return (low + high) * INVERSE_LOW + low * INVERSE_HIGH + ((k - sum) + high * INVERSE_HIGH) + sum;
}

static double v8_log10(double x)
{
    if (!(x > 0 && isfinite(x)))
        return log(x);
    int k;
    double m = frexp(x, &k);
    if (k > 0)
        k--, m *= 2;
    return k * 3.69423907715893078616e-13 + 4.34294481903251816668e-01 * v8_log(m) + k * 3.01029995663611771306e-01;
}

static double v8_exp(double x)
{
    if (!(fabs(x) < 746) || x == 1)
        return exp(x);
    if (fabs(x) < 0x1p-28)
        return 1 + x;
    int k = high_word(x) <= 0x3fd62e42 ? 0
        : high_word(x) < 0x3ff0a2b2    ? copysign(1, x)
                                       : 1.44269504088896338700e+00 * x + copysign(0.5, x);
    double high = x - k * LN2_HIGH, low = k * LN2_LOW, r = high - low, t = r * r;
    double tail = 6.61375632143793436117e-05 + t * (-1.65339022054652515390e-06 + t * 4.13813679705723846039e-08);
    double c = r - t * (1.66666666666666019037e-01 + t * (-2.77777777770155933842e-03 + t * tail));
    return ldexp(1 - ((low - r * c / (2 - c)) - high), k);
}

/* V8 scales by the largest argument and adds the squares with Kahan's compensation. */
static JSValue v8_hypot(JSContext *ctx, JSValueConst this_val, int argc, JSValueConst *argv)
{
    if (js_check_stack_overflow(ctx->rt, argc * sizeof(double)))
        return JS_ThrowStackOverflow(ctx);
    double *sides = alloca(argc * sizeof(double)), longest = 0, sum = 0, lost = 0;
    for (int i = 0; i < argc; i++) {
        if (JS_ToFloat64(ctx, sides + i, argv[i]))
            return JS_EXCEPTION;
        longest = fabs(sides[i]) > longest ? fabs(sides[i]) : longest;
    }
    if (isinf(longest))
        return js_float64(longest);
    for (int i = 0; i < argc; i++) {
        double ratio = sides[i] / (longest == 0 ? 1 : longest), term = ratio * ratio - lost, total = sum + term;
        lost = (total - sum) - term;
        sum = total;
    }
    return js_number(sqrt(sum) * longest);
}

/* These replace the series that musl's `sin` and `cos` call, for the reduced angle `x + y`. */
double __sin(double x, double y, int has_y)
{
    static const double FIRST = -1.66666666666666324348e-01;
    double z = x * x, cube = z * x;
    double tail = 2.75573137070700676789e-06 + z * (-2.50507602534068634195e-08 + z * 1.58969099521155010221e-10);
    double r = 8.33333333332248946124e-03 + z * (-1.98412698298579493134e-04 + z * tail);
    if (fabs(x) < 0x1p-27)
        return x;
    return has_y ? x - ((z * (0.5 * y - cube * r) - y) - cube * FIRST) : x + cube * (FIRST + z * r);
}

double __cos(double x, double y)
{
    double z = x * x;
    double tail = -2.75573143513906633035e-07 + z * (2.08757232129817482790e-09 + z * -1.13596475577881948265e-11);
    double r = 4.16666666666666019037e-02 + z * (-1.38888888888741095749e-03 + z * (2.48015872894767294178e-05 + z * tail));
    uint64_t high = high_word(x);
    double quarter = high < 0x3fd33333 ? 0 : high > 0x3fe90000 ? 0.28125 : uint64_as_float64((high - 0x200000) << 32);
    return (1 - quarter) - ((0.5 * z - quarter) - (z * (z * r) - x * y));
}
