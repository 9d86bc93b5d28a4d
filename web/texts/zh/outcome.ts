import type { outcomeTexts } from "../en/outcome.ts";
import type { Translation } from "../translated.ts";

export const outcome: Translation<typeof outcomeTexts> = {
  marked: (points) => `老师给这道题打了 ${points} 分，以这个分数为准。`,
  why: {
    compileError: "程序无法编译，因此没有运行任何测试。",
    sample: "程序没有通过某个样例。",
    samplesOnly: "目前只运行了样例。分数将在结束后由隐藏测试决定。",
    pretests: "结束后还会运行更多测试，结果可能改变。",
    passed: "你的程序解决了这道题。",
    hidden: "程序没有通过全部评测测试。",
    counted: (passed, total) => `通过的隐藏测试：${passed}/${total}。每个测试的分值相同。`,
  },
  next: {
    compileError: "先修正下面的第一个错误，再运行检查。",
    sample: "请先修正，运行检查后再提交。",
    ownTests: "试试自己的输入，比如最小和最大的情况。",
    WA: "找一个样例没有覆盖的情况，比如最小或最大的输入，用它运行你的程序。",
    TLE: "它在某个测试上太慢。请用题目允许的最大输入运行，检查是否有死循环，或寻找更快的方法。",
    MLE: "它在某个测试上占用内存过多。请用题目允许的最大输入运行，并减少存储的数据。",
    RE: "它在某个测试上崩溃了。请检查下标越界或除以零。找到这样的输入后，运行会指出所在的行。",
    OLE: "它在某个测试上输出过多。请检查死循环或调试输出。",
  },
  summary: {
    title: "你的成绩",
    rank: (rank) => `第 ${rank} 名`,
    solved: (solved, total) => `已解决 ${solved}/${total} 题`,
    undelivered: "这不是最终结果：你的部分提交尚未送达。请保持此页面打开。",
    hiddenTests: "这不是最终结果：隐藏测试尚未完成。",
    teacher: "老师仍可修改这些分数。",
    provisional: "在主办方确认最终结果之前，这仍可能改变。",
    claimed: "有提交按时发出，但在结束后才送达。主办方尚未决定是否计入成绩。",
    final: "主办方已确认这一最终结果。",
    practice: "想练习的话，打开下面的题目照常提交即可，不会影响排行榜。在俱乐部中，组织者可以看到你的练习情况。",
    practiceInClass: "想练习的话，打开下面的题目照常提交即可。迟交是否计分由老师决定。",
  },
};
