/*
 * `x ** y` as in Node on Linux. glibc and musl share an algorithm and its tables (Arm's Optimized Routines), but glibc
 * runs it with fused multiply-adds, which round some results the other way.
 */

extern const struct {
    double ln2_high, ln2_low, series[7];
    struct { double inverse, unused, log_high, log_low; } table[128];
} __pow_log_data;

extern const struct {
    double steps_per_unit, rounder, minus_step_high, minus_step_low, series[4], unused[6];
    struct { double low; uint64_t bits; } table[128];
} __exp_data;

/* `a * b + c` from Dekker's exact product and Knuth's exact sum, which is far quicker than musl's `fma`. */
static double fused(double a, double b, double c)
{
    double a_scaled = a * 0x8000001, a_high = a_scaled - (a_scaled - a), a_low = a - a_high;
    double b_scaled = b * 0x8000001, b_high = b_scaled - (b_scaled - b), b_low = b - b_high;
    double product = a * b, sum = product + c, added = sum - product;
    double product_error = a_high * b_high - product + a_high * b_low + a_low * b_high + a_low * b_low;
    return sum + (product_error + ((product - (sum - added)) + (c - added)));
}

static double precise_log(double x, double *rest)
{
    const double *series = __pow_log_data.series;
    int64_t bits = float64_as_uint64(x), offset = bits - 0x3fe6955500000000, k = offset >> 52;
    __auto_type row = __pow_log_data.table + (offset >> 45 & 127);
    double r = fused(uint64_as_float64(bits - k * (1LL << 52)), row->inverse, -1);
    double base = fused(k, __pow_log_data.ln2_high, row->log_high), linear = base + r;
    double square = series[0] * r * r, high = linear + square;
    double errors = fused(k, __pow_log_data.ln2_low, row->log_low) + (base - linear + r)
        + fused(series[0] * r, r, -square) + (linear - high + square);
    double terms = fused(square, fused(r, series[6], series[5]), fused(r, series[4], series[3]));
    double low = fused(r * square, fused(square, terms, fused(r, series[2], series[1])), errors);
    *rest = high - (high + low) + low;
    return high + low;
}

static double precise_exp(double x, double rest)
{
    const double *series = __exp_data.series;
    double rounded = fused(__exp_data.steps_per_unit, x, __exp_data.rounder), steps = rounded - __exp_data.rounder;
    uint64_t k = float64_as_uint64(rounded);
    double r = fused(steps, __exp_data.minus_step_low, fused(steps, __exp_data.minus_step_high, x)) + rest;
    double square = r * r, scale = uint64_as_float64(__exp_data.table[k % 128].bits + (k << 45));
    double terms = fused(square, fused(r, series[1], series[0]), __exp_data.table[k % 128].low + r);
    return fused(scale, fused(square * square, fused(r, series[3], series[2]), terms), scale);
}

static double v8_pow(double x, double y)
{
    if (y == 2)
        return x * x;
    if (y == 0.5 && x > 0)
        return sqrt(x);
    double result = pow(x, y), size = fabs(result), rest;
    bool is_exact = (x == trunc(x)) & (y == trunc(y)) & (y >= 0) & (size <= 0x1p53);
    /* Special and extreme cases are left to musl. */
    if (is_exact || !((size > 4.4e-223) & (size < 2.2e222) & (size != 1) & isnormal(x)))
        return result;
    double logarithm = precise_log(fabs(x), &rest), exponent = y * logarithm;
    return copysign(precise_exp(exponent, fused(y, rest, fused(y, logarithm, -exponent))), result);
}
