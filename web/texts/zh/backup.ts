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
  showGenerations: "显示历史版本",
  generation: "版本",
  lastCopyOf: (names) => `${names} 的最后一份副本`,
  bringBack: (name) => `找回“${name}”`,
  restoreBeside: "恢复到新文件夹",
  restoredBeside: "当前数据未改动。用以下命令打开恢复的副本：",
  damagedGenerations: "部分版本已损坏，未列出。请更换存储设备。",
  unencrypted: (files) => `以下旧备份未加密：${files}`,
  hasDamage: (details) => `此备份含有损坏的数据，请保留以前的备份：${details}`,
  sameDisk: "此文件夹与数据位于同一磁盘，会随磁盘一起丢失。",
};
