/**
 * The common macros of uthash, which LeetCode gives every C solution. This is an independent implementation. Items are
 * linked in the order of their insertion through `hh.next` and `hh.prev`, which solutions use directly.
 */
export const C_HASH = String.raw`typedef struct UT_hash_handle {
  struct dikast_table* tbl;
  void *prev, *next;
  struct UT_hash_handle* chain;
  const void* key;
  unsigned keylen, hashv;
} UT_hash_handle;
struct dikast_table { UT_hash_handle** buckets; void* tail; unsigned num_buckets, num_items, offset; };
#define dikast_handle(t, item) ((UT_hash_handle*)((char*)(item) + (t)->offset))
#define dikast_bucket(t, hash) (&(t)->buckets[(hash) & ((t)->num_buckets - 1)])
static inline unsigned dikast_hash(const void* key, unsigned n) {
  unsigned hash = 2166136261u;
  for (unsigned i = 0; i < n; i++) hash = (hash ^ ((const unsigned char*)key)[i]) * 16777619u;
  return hash ^ hash >> 15;
}
static inline void* dikast_find(struct dikast_table* t, const void* key, unsigned n) {
  unsigned hash = dikast_hash(key, n);
  for (UT_hash_handle* h = *dikast_bucket(t, hash); h; h = h->chain)
    if (h->hashv == hash && h->keylen == n && __builtin_memcmp(h->key, key, n) == 0) return (char*)h - t->offset;
  return 0;
}
static inline void dikast_chain(UT_hash_handle* h) {
  h->chain = *dikast_bucket(h->tbl, h->hashv);
  *dikast_bucket(h->tbl, h->hashv) = h;
}
static inline void* dikast_append(struct dikast_table* t, void* head, void* item) {
  dikast_handle(t, item)->prev = head ? t->tail : 0;
  dikast_handle(t, item)->next = 0;
  if (head) dikast_handle(t, t->tail)->next = item;
  t->tail = item;
  return head ? head : item;
}
static inline void* dikast_add(void* head, void* item, UT_hash_handle* h, const void* key, unsigned n) {
  unsigned offset = (char*)h - (char*)item;
  struct dikast_table* t = head ? ((UT_hash_handle*)((char*)head + offset))->tbl : __builtin_calloc(1, sizeof *t);
  t->offset = offset;
  if (t->num_items++ == t->num_buckets) {
    __builtin_free(t->buckets);
    t->num_buckets = head ? 2 * t->num_buckets : 8;
    t->buckets = __builtin_calloc(t->num_buckets, sizeof *t->buckets);
    for (void* each = head; each; each = dikast_handle(t, each)->next) dikast_chain(dikast_handle(t, each));
  }
  h->tbl = t, h->key = key, h->keylen = n, h->hashv = dikast_hash(key, n);
  dikast_chain(h);
  return dikast_append(t, head, item);
}
static inline void* dikast_clear(struct dikast_table* t) { __builtin_free(t->buckets); __builtin_free(t); return 0; }
static inline void* dikast_delete(void* head, UT_hash_handle* h) {
  struct dikast_table* t = h->tbl;
  if (--t->num_items == 0) return dikast_clear(t);
  UT_hash_handle** link = dikast_bucket(t, h->hashv);
  while (*link != h) link = &(*link)->chain;
  *link = h->chain;
  if (h->next) dikast_handle(t, h->next)->prev = h->prev; else t->tail = h->prev;
  if (h->prev) dikast_handle(t, h->prev)->next = h->next; else head = h->next;
  return head;
}
#define HASH_CNT(hh, head) ((head) ? (head)->hh.tbl->num_items : 0u)
#define HASH_COUNT(head) HASH_CNT(hh, head)
#define HASH_FIND(hh, head, key, n, out) ((out) = (head) ? dikast_find((head)->hh.tbl, key, n) : 0)
#define HASH_FIND_INT(head, key, out) HASH_FIND(hh, head, key, sizeof(int), out)
#define HASH_FIND_PTR(head, key, out) HASH_FIND(hh, head, key, sizeof(void*), out)
#define HASH_FIND_STR(head, key, out) HASH_FIND(hh, head, key, __builtin_strlen(key), out)
#define HASH_ADD_KEYPTR(hh, head, key, n, item) ((head) = dikast_add(head, item, &(item)->hh, key, n))
#define HASH_ADD(hh, head, field, n, item) HASH_ADD_KEYPTR(hh, head, &(item)->field, n, item)
#define HASH_ADD_INT(head, field, item) HASH_ADD(hh, head, field, sizeof(int), item)
#define HASH_ADD_PTR(head, field, item) HASH_ADD(hh, head, field, sizeof(void*), item)
#define HASH_ADD_STR(head, field, item) HASH_ADD(hh, head, field[0], __builtin_strlen((item)->field), item)
#define HASH_DELETE(hh, head, item) ((head) = dikast_delete(head, &(item)->hh))
#define HASH_DEL(head, item) HASH_DELETE(hh, head, item)
#define HASH_CLEAR(hh, head) ((head) = (head) ? dikast_clear((head)->hh.tbl) : 0)
#define HASH_REPLACE(hh, head, field, n, item, old) do { \
  if (HASH_FIND(hh, head, &(item)->field, n, old)) HASH_DELETE(hh, head, old); \
  HASH_ADD(hh, head, field, n, item); } while (0)
#define HASH_REPLACE_INT(head, field, item, old) HASH_REPLACE(hh, head, field, sizeof(int), item, old)
#define HASH_REPLACE_PTR(head, field, item, old) HASH_REPLACE(hh, head, field, sizeof(void*), item, old)
#define HASH_REPLACE_STR(head, field, item, old) HASH_REPLACE(hh, head, field[0], __builtin_strlen((item)->field), item, old)
#define HASH_ITER(hh, head, item, later) for ((item) = (head); (later) = (item) ? (item)->hh.next : 0, (item); (item) = (later))
#define HASH_SRT(hh, head, compare) do { \
  for (unsigned _width = 1, _count = HASH_CNT(hh, head); _width < _count; _width *= 2) { \
    __typeof__(head) _left = (head), _right = (head), _item; \
    for ((head) = 0; _left; _left = _right) { \
      unsigned _lefts = 0, _rights = _width; \
      for (; _right && _lefts < _width; _lefts++) _right = _right->hh.next; \
      while (_lefts || (_right && _rights)) { \
        if (_lefts && (!_right || !_rights || compare(_left, _right) <= 0)) _item = _left, _left = _left->hh.next, _lefts--; \
        else _item = _right, _right = _right->hh.next, _rights--; \
        (head) = dikast_append(_item->hh.tbl, head, _item); \
      } \
    } \
  } } while (0)
#define HASH_SORT(head, compare) HASH_SRT(hh, head, compare)
`;
