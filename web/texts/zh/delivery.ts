import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "你的部分作答只存在于这个浏览器中。发送完成前请不要关闭此页面。",
  noReload: "请不要刷新此页面。",
  save: "保存为文件",
  saved: "请把这个文件交给老师或主办方。如果修改了代码，请重新保存。",
};
