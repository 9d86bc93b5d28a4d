import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `${call} 返回了 ${value}`,
  nothing: (call) => `${call} 没有返回值`,
  stopped: (call) => `${call} 未能返回`,
  uncallable: (call) => `无法调用 ${call}`,
  expected: (ending, value) => `${ending}；期望 ${value}`,
  "return-it": "你的函数打印了结果，请改用 return 返回。",
  "any-order": "顺序不限。",
  rejected: "检查器判定此结果不正确。",
  exited: "你的函数结束了程序，请改用 return 返回结果。",
  cycle: "结果中有环：某个节点指向了自身或之前的节点。",
  missing: "你的代码没有定义这个函数。",
  type: (type) => `返回值的类型必须是 ${type}。`,
  declare: (declaration) => `请按初始代码声明函数：${declaration}`,
  element: (index, got, expected) => `元素 ${index} 是 ${got}，应为 ${expected}。`,
  printed: "代码打印的内容（不参与评测）",
};
