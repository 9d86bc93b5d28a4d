import type { backupTexts } from "../en/backup.ts";
import type { Translation } from "../translated.ts";

export const backup: Translation<typeof backupTexts> = {
  title: "自动备份",
  more: "在文件夹（例如 U 盘）中持续保存最新备份。即使这台机器丢失，也可以在另一台机器上继续。",
  folder: "备份文件夹",
  turnOn: "开启",
  turnOff: "关闭",
  saved: (time) => `上次保存：${time}。`,
  missing: "找不到备份文件夹。请重新插入驱动器。",
  full: "备份驱动器已满，需要能容纳两份备份的空间。",
  failed: (reason) => `无法保存备份：${reason}。`,
  sameDisk: "此文件夹与数据位于同一磁盘，会随磁盘一起丢失。",
};
