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
  sameDisk: "このフォルダーはデータと同じディスクにあるため、ディスクと一緒に失われます。",
};
