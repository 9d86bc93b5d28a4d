/*
 * Sorts with the same comparisons, in the same order, as V8: TimSort for arrays and a merge sort for typed arrays. The
 * result of a comparator that is not consistent, such as `a < b ? -1 : 1`, depends on them.
 */

#define GALLOP_WINS 7
/* The lengths of pending runs grow like Fibonacci numbers. */
#define RUNS_MAX 64

typedef struct { ValueSlot *start; int length; } Run;

typedef struct {
    struct array_sort_context *order;
    ValueSlot *spare;
    int gallop_wins, run_count;
    Run runs[RUNS_MAX];
} Sorting;

static bool precedes(Sorting *s, ValueSlot *a, ValueSlot *b) { return js_array_cmp_generic(a, b, s->order) < 0; }

/* Returns the length of the run at `items`, and reverses it if it descends. */
static int take_run(Sorting *s, ValueSlot *items, int count)
{
    if (count == 1)
        return 1;
    bool descends = precedes(s, items + 1, items);
    int length = 2;
    while (length < count && precedes(s, items + length, items + length - 1) == descends)
        length++;
    for (int low = 0, high = length - 1; descends && low < high; low++, high--) {
        ValueSlot item = items[low];
        items[low] = items[high];
        items[high] = item;
    }
    return length;
}

static void insert_sorted(Sorting *s, ValueSlot *items, int count)
{
    ValueSlot item = items[count];
    int low = 0, high = count;
    while (low < high) {
        int middle = (low + high) / 2;
        if (precedes(s, &item, items + middle))
            high = middle;
        else
            low = middle + 1;
    }
    memmove(items + low + 1, items + low, (count - low) * sizeof item);
    items[low] = item;
}

/* Finds the place of `key` with growing steps from `hint`, before or after the items that equal it. */
static int gallop(Sorting *s, ValueSlot *key, ValueSlot *items, int count, int hint, bool after_equals)
{
#define IS_BEFORE_KEY(i) (after_equals ? !precedes(s, key, items + (i)) : precedes(s, items + (i), key))
    bool upward = IS_BEFORE_KEY(hint);
    int near = 0, far = 1, limit = upward ? count - hint : hint + 1;
    for (; far < limit && IS_BEFORE_KEY(upward ? hint + far : hint - far) == upward; far = 2 * far + 1)
        near = far;
    far = min_int(far, limit);
    int low = (upward ? hint + near : hint - far) + 1, high = upward ? hint + far : hint - near;
    while (low < high) {
        int middle = (low + high) / 2;
        if (IS_BEFORE_KEY(middle))
            low = middle + 1;
        else
            high = middle;
    }
    return high;
}

/* Merges from the front (`direction` 1) or from the back (-1). The run at that end is set aside first. */
INLINE void merge_runs(Sorting *s, Run a, Run b, int direction)
{
    bool forward = direction > 0;
    Run *aside = forward ? &a : &b, *staying = forward ? &b : &a;
    ValueSlot *to = forward ? a.start : b.start + b.length - 1;
    aside->start = memcpy(s->spare, aside->start, aside->length * sizeof *to);

#define HEAD(run) (forward ? (run).start : (run).start + (run).length - 1)
#define TAKE(run, count) \
    for (int left = (count); left > 0; left--, to += direction, (run).start += forward, (run).length--) \
        *to = *HEAD(run)
#define TAKE_OR_FINISH(run, count) { TAKE(run, count); if (staying->length == 0 || aside->length <= 1) goto finish; }
#define WINS(run, other, after_equals) (forward \
    ? gallop(s, HEAD(other), run.start, run.length, 0, after_equals) \
    : run.length - gallop(s, HEAD(other), run.start, run.length, run.length - 1, after_equals))

    TAKE_OR_FINISH(*staying, 1)
    for (;;) {
        int wins_a = 0, wins_b = 0;
        while (wins_a + wins_b < s->gallop_wins) {
            if (precedes(s, HEAD(b), HEAD(a)) == forward) {
                TAKE_OR_FINISH(b, 1)
                wins_b++, wins_a = 0;
            } else {
                TAKE_OR_FINISH(a, 1)
                wins_a++, wins_b = 0;
            }
        }
        s->gallop_wins++;
        do {
            s->gallop_wins = max_int(1, s->gallop_wins - 1);
            TAKE_OR_FINISH(a, wins_a = WINS(a, b, true))
            TAKE_OR_FINISH(b, 1)
            TAKE_OR_FINISH(b, wins_b = WINS(b, a, false))
            TAKE_OR_FINISH(a, 1)
        } while (wins_a >= GALLOP_WINS || wins_b >= GALLOP_WINS);
        s->gallop_wins++;
    }
finish:
    TAKE(*staying, staying->length);
    TAKE(*aside, aside->length);
}

static void merge_at(Sorting *s, int i)
{
    Run a = s->runs[i], b = s->runs[i + 1];
    s->runs[i].length += b.length;
    s->runs[i + 1] = s->runs[--s->run_count];
    int placed = gallop(s, b.start, a.start, a.length, 0, true);
    a.start += placed;
    if ((a.length -= placed) == 0)
        return;
    if ((b.length = gallop(s, a.start + a.length - 1, b.start, b.length, b.length - 1, false)) == 0)
        return;
    if (a.length <= b.length)
        merge_runs(s, a, b, 1);
    else
        merge_runs(s, a, b, -1);
}

static bool is_balanced(const Run *runs, int i)
{
    return i < 2 || runs[i - 2].length > runs[i - 1].length + runs[i].length;
}

static void merge_pending(Sorting *s, bool all)
{
    while (s->run_count > 1) {
        int i = s->run_count - 2;
        if (all || !is_balanced(s->runs, i + 1) || !is_balanced(s->runs, i))
            merge_at(s, i - (i > 0 && s->runs[i - 1].length < s->runs[i + 1].length));
        else if (s->runs[i].length <= s->runs[i + 1].length)
            merge_at(s, i);
        else
            break;
    }
}

static void sort_array(ValueSlot *items, int count, struct array_sort_context *order)
{
    int shortest = count, remainder = 0;
    for (; shortest >= 64; shortest /= 2)
        remainder |= shortest & 1;
    Sorting s = { order, js_malloc(order->ctx, (count / 2 + 1) * sizeof *items), GALLOP_WINS };
    order->exception = !s.spare;
    while (count > 0 && !order->exception) {
        int length = take_run(&s, items, count);
        while (length < min_int(shortest + remainder, count))
            insert_sorted(&s, items, length++);
        s.runs[s.run_count++] = (Run){ items, length };
        merge_pending(&s, false);
        items += length;
        count -= length;
    }
    merge_pending(&s, true);
    js_free(order->ctx, s.spare);
}

/* `source` and `target` start with the same indices. */
static void merge_sort(uint32_t *source, uint32_t *target, int count, struct TA_sort_context *order)
{
    if (count < 2)
        return;
    int middle = count / 2, left = 0, right = middle;
    merge_sort(target, source, middle, order);
    merge_sort(target + middle, source + middle, count - middle, order);
    for (int i = 0; i < count; i++) {
        bool is_left = left < middle && (right == count || js_TA_cmp_generic(source + left, source + right, order) <= 0);
        target[i] = source[is_left ? left++ : right++];
    }
}

static void sort_typed_array(uint32_t *indices, int count, struct TA_sort_context *order)
{
    uint32_t *copy = js_malloc(order->ctx, count * sizeof *copy);
    order->exception = !copy;
    if (copy)
        merge_sort(memcpy(copy, indices, count * sizeof *copy), indices, count, order);
    js_free(order->ctx, copy);
}
