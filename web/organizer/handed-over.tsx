/** On a sage's machine that has given the contest to another one: says so, and takes it back. */
import { useState } from "preact/hooks";
import { call, NodeError } from "../node.ts";
import { t } from "../texts/index.ts";
import { OrderButton } from "./order-button.tsx";

export function HandedOver() {
  const words = t().evening.organizers;
  const [isGone, setGone] = useState(false);
  const takeBack = async (): Promise<void> => {
    try {
      await call("take-back", { isForced: isGone });
    } catch (error) {
      if (error instanceof NodeError && error.code === "DIKAST_UNREACHABLE") setGone(true);
      throw error;
    }
  };
  return (
    <div class="banner tone-pending">
      <strong>{words.handedOver}</strong>{" "}
      {isGone ? (
        <OrderButton
          key="gone"
          class="compact"
          asks={{ title: words.takeBackGone, text: words.takeBackGoneMore, yes: words.takeBackGone }}
          onOrder={takeBack}
        >
          {words.takeBackGone}
        </OrderButton>
      ) : (
        <OrderButton key="there" class="compact" onOrder={takeBack}>
          {words.takeBack}
        </OrderButton>
      )}
    </div>
  );
}
