import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "シーズン順位",
  title: (club) => `${club}：シーズン順位`,
  rounds: "あなたのラウンド",
  programs: "あなたのプログラム",
  goTo: (round) => `${round} へ移動`,
  joinWithLink: (round) => `${round} にはリンクから参加してください`,
  isOver: "このラウンドは終了しました。",
  rank: "順位",
  member: "メンバー",
  solved: "正解数",
  points: "得点",
  penalty: "ペナルティ",
  ratings: "レーティング",
  rating: "レーティング",
  curve: "推移",
  ratingsMore: "全員が 1500 から始まります。チームの順位はメンバーに反映され、欠席しても下がりません。",
  noRounds: "順位は最初のラウンドの終了後に表示されます。",
  unavailable: "順位は主催者のマシンから取得します。クラブのラウンドにのみあります。",
  best: (count) => `各メンバーの上位 ${count} ラウンドを集計します。`,
  hidden: (round) => `${round} は順位表の公開後に集計されます。`,
  cut: (count) => `${count} 人のうち上位のみ表示しています。`,
  lead: "メンバーは名前とパスワードでログインします。忘れた場合は運営に問い合わせてください。",
};
