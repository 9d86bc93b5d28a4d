/** The part of the grader that C and C++ share. It includes only stdio.h, as a submission may have its own `abs`. */
import { REPLY, RETURNED_NUMBER, RETURNED_STRING } from "../../../protocol/model/functions/grader-contract.ts";
import { MARK } from "./types.ts";

/** It reads in large blocks, because a call of `fread` costs more than a short row. */
export const C_RUNTIME = String.raw`#include <stdio.h>
static char dikast_block[1 << 16];
static unsigned dikast_at, dikast_end;
static inline void dikast_read(void* target, unsigned n) {
  char* to = (char*)target;
  while (n > dikast_end - dikast_at) {
    unsigned rest = dikast_end - dikast_at;
    __builtin_memcpy(to, dikast_block + dikast_at, rest);
    to += rest, n -= rest, dikast_at = 0;
    dikast_end = fread(dikast_block, 1, sizeof dikast_block, stdin);
    if (dikast_end == 0) __builtin_trap();
  }
  __builtin_memcpy(to, dikast_block + dikast_at, n);
  dikast_at += n;
}
static int dikast_int(void) { int n; dikast_read(&n, 4); return n; }
static char* dikast_string(void) {
  int n = dikast_int();
  char* s = (char*)__builtin_malloc(n + 1);
  dikast_read(s, n);
  s[n] = 0;
  return s;
}
static void** dikast_nodes;
static unsigned dikast_node_count;
static void dikast_remember(void* node) {
  unsigned n = dikast_node_count++;
  if ((n & (n - 1)) == 0) dikast_nodes = (void**)__builtin_realloc(dikast_nodes, (2 * n + 1) * sizeof node);
  dikast_nodes[n] = node;
}
static char* dikast_text;
static unsigned dikast_size, dikast_room;
static int dikast_kind = ${REPLY.described};
static __attribute__((noinline)) void dikast_put_bytes(const char* s, unsigned n) {
  if (dikast_size + n > dikast_room) dikast_text = (char*)__builtin_realloc(dikast_text, dikast_room = 2 * (dikast_size + n));
  __builtin_memcpy(dikast_text + dikast_size, s, n);
  dikast_size += n;
}
static void dikast_put(const char* s) { dikast_put_bytes(s, __builtin_strlen(s)); }
static void dikast_put_unsigned(unsigned long long v) {
  char digits[20];
  int at = 20;
  do digits[--at] = '0' + v % 10; while (v /= 10);
  dikast_put_bytes(digits + at, 20 - at);
}
static void dikast_put_signed(long long v) {
  if (v < 0) dikast_put("-");
  dikast_put_unsigned(v < 0 ? -(unsigned long long)v : v);
}
static void dikast_put_double(double v) {
  char text[40];
  snprintf(text, sizeof text, "%.17g", v);
  dikast_put(v != v ? "NaN" : !__builtin_isinf(v) ? text : v > 0 ? "Infinity" : "-Infinity");
}
static void dikast_put_extended(long double v) {
  char text[48];
  snprintf(text, sizeof text, "%.21Lg", v);
  if (v > -1e20 && v < 1e20) dikast_put(text); else dikast_put_double(v);
}
static void dikast_put_wide(__int128 v) { if (v == (long long)v) dikast_put_signed(v); else dikast_put_extended(v); }
static void dikast_put_truth(long long v) {
  if (v == 0 || v == 1) dikast_put(v ? "true" : "false"); else dikast_put_signed(v);
}
static void dikast_put_quoted(const char* s, unsigned n) {
  unsigned done = 0;
  dikast_put("\"");
  for (unsigned i = 0; i < n; i++)
    if (s[i] == '"' || s[i] == '\\' || s[i] == '\n' || s[i] == 0) {
      dikast_put_bytes(s + done, i - done);
      dikast_put(s[i] == '"' ? "\\\"" : s[i] == '\\' ? "\\\\" : s[i] == 0 ? "\\u0000" : "\\n");
      done = i + 1;
    }
  dikast_put_bytes(s + done, n - done);
  dikast_put("\"");
}
static void dikast_put_char(char c) { dikast_put_quoted(&c, 1); }
static void dikast_put_string(const char* s) { if (s) dikast_put_quoted(s, __builtin_strlen(s)); else dikast_put("null"); }
static void dikast_refuse(void) { dikast_kind = ${REPLY.uncallable}; }
const char* ${RETURNED_STRING};
long long ${RETURNED_NUMBER};
static int dikast_reply(void) {
  const unsigned char header[] = {${MARK}, (unsigned char)dikast_kind};
  if (${RETURNED_NUMBER}) { dikast_size = 0; dikast_put_signed(${RETURNED_NUMBER}); }
  if (${RETURNED_STRING}) { dikast_size = 0; dikast_put_string(${RETURNED_STRING}); }
  if (dikast_kind != ${REPLY.described}) dikast_size = 0;
  fflush(stdout);
  setvbuf(stdout, 0, _IOFBF, 0);
  fwrite(header, 1, sizeof header, stdout);
  fwrite(&dikast_size, 4, 1, stdout);
  if (dikast_size > 0) fwrite(dikast_text, 1, dikast_size, stdout);
  fflush(stdout);
  return 0;
}`;

/**
 * `Node` is the submission's type, and `prefix` stands before each function. Cycles are found as in Brent's algorithm,
 * here and in the other languages: a path is compared with its node at the last power of two. Shared subtrees are fine.
 */
export function nodeFunctions(prefix: string, Node: string): { ListNode: string; TreeNode: string } {
  return {
    ListNode: `${prefix} void dikast_get_ListNode(${Node}** link) {
  int size = dikast_int();
  for (int n = size < 0 ? ~size : size; n > 0; n--) { dikast_create(link); dikast_remember(*link); link = &(*link)->next; }
  *link = size < 0 ? (${Node}*)dikast_nodes[dikast_int()] : 0;
}
${prefix} void dikast_put_ListNode(const ${Node}* node) {
  const ${Node}* mark = 0;
  int pos = 0;
  dikast_put("ListNode[");
  for (int i = 0; node && node != mark; node = node->next, i++) {
    if ((i & (i - 1)) == 0) mark = node, pos = i;
    if (i > 0) dikast_put(", ");
    dikast_put_number(node->val);
  }
  dikast_put("]");
  if (node) { dikast_put(", pos = "); dikast_put_signed(pos); }
}`,
    TreeNode: `${prefix} void dikast_get_TreeNode(${Node}** root) {
  int size = dikast_int(), n = size < 0 ? ~size : size, count = 0;
  ${Node}*** links = (${Node}***)__builtin_malloc((2 * n + 1) * sizeof *links);
  *(links[count++] = root) = 0;
  for (int i = 0; i < n; i++)
    if (dikast_int()) {
      dikast_create(links[i]);
      ${Node}* node = *links[i];
      dikast_remember(node);
      *(links[count++] = &node->left) = 0;
      *(links[count++] = &node->right) = 0;
    }
  __builtin_free(links);
  if (size < 0) *root = (${Node}*)dikast_nodes[dikast_int()];
}
${prefix} int dikast_count(const ${Node}* node, const void* mark, int depth) {
  if (node && node == mark) dikast_kind = ${REPLY.cycle};
  if (!node || dikast_kind == ${REPLY.cycle}) return 0;
  if ((depth & (depth - 1)) == 0) mark = node;
  return 1 + dikast_count(node->left, mark, depth + 1) + dikast_count(node->right, mark, depth + 1);
}
${prefix} void dikast_put_TreeNode(const ${Node}* root) {
  int left = dikast_count(root, 0, 0), count = 0;
  const ${Node}** nodes = (const ${Node}**)__builtin_malloc((2 * left + 1) * sizeof *nodes);
  nodes[count++] = root;
  dikast_put("TreeNode[");
  for (int i = 0; left > 0; i++) {
    if (i > 0) dikast_put(", ");
    if (!nodes[i]) { dikast_put("null"); continue; }
    dikast_put_number(nodes[i]->val);
    nodes[count++] = nodes[i]->left;
    nodes[count++] = nodes[i]->right;
    left--;
  }
  dikast_put("]");
  __builtin_free(nodes);
}`,
  };
}
