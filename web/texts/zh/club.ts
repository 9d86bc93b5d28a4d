import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "赛季排名",
  title: (club) => `${club}：赛季排名`,
  rounds: "你的各轮比赛",
  programs: "你的程序",
  goTo: (round) => `前往 ${round}`,
  joinWithLink: (round) => `请通过链接加入 ${round}`,
  isOver: "本轮已结束。",
  rank: "排名",
  member: "成员",
  solved: "通过数",
  points: "得分",
  penalty: "罚时",
  ratings: "等级分",
  rating: "等级分",
  curve: "历次变化",
  ratingsMore: "所有人从 1500 开始。队伍的名次计入其成员，缺席不扣分。",
  noRounds: "第一轮结束后会显示排名。",
  unavailable: "排名来自主办方的机器，且只有社团的比赛才有。",
  best: (count) => `每位成员计入成绩最好的 ${count} 轮。`,
  hidden: (round) => `${round} 将在排行榜揭晓后计入。`,
  cut: (count) => `共 ${count} 位成员，仅显示排名靠前者。`,
  lead: "成员使用名字和密码登录。如果忘记了密码，请联系主办方。",
};
