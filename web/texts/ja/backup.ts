import type { backupTexts } from "../en/backup.ts";
import type { Translation } from "../translated.ts";

export const backup: Translation<typeof backupTexts> = {
  title: "自動バックアップ",
  more: "USB メモリなどのフォルダーに最新のバックアップを保存し続けます。このマシンを失っても、別のマシンで続行できます。",
  folder: "バックアップ先のフォルダー",
  turnOn: "オンにする",
  turnOff: "オフにする",
  saved: (time) => `最終保存：${time}。`,
  missing: "バックアップ先のフォルダーが見つかりません。ドライブを接続し直してください。",
  full: "バックアップ先のドライブがいっぱいです。バックアップ 2 つ分の容量が必要です。",
  failed: (reason) => `バックアップを保存できませんでした：${reason}。`,
  showGenerations: "以前の世代を表示",
  generation: "世代",
  lastCopyOf: (names) => `${names} の最後のコピー`,
  bringBack: (name) => `「${name}」を復元`,
  restoreBeside: "新しいフォルダーに復元",
  restoredBeside: "現在のデータは変更されていません。復元したコピーは次のコマンドで開けます：",
  damagedGenerations: "破損している世代は表示されません。ドライブを交換してください。",
  unencrypted: (files) => `次の古いバックアップは暗号化されていません：${files}`,
  hasDamage: (details) => `バックアップに破損したデータがあります。以前のバックアップも保管してください：${details}`,
  sameDisk: "このフォルダーはデータと同じディスクにあるため、ディスクと一緒に失われます。",
};
