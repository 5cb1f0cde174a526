// Reports the outcome of an action, also to screen readers. A message outlasts a change of view.

import { useEffect, useState } from "preact/hooks";
import { Text, type Tone } from "./basics";

const GOOD_NEWS_MS = 8000;

interface Message {
  text: string;
  tone: Tone;
}

const messages = new EventTarget();

export function announce(text: string, tone: Tone = "good"): void {
  messages.dispatchEvent(new CustomEvent<Message>("message", { detail: { text, tone } }));
}

export function Toast() {
  const [message, setMessage] = useState<Message>();
  useEffect(() => {
    const show = (event: Event) => setMessage((event as CustomEvent<Message>).detail);
    messages.addEventListener("message", show);
    return () => messages.removeEventListener("message", show);
  }, []);
  useEffect(() => {
    if (message?.tone !== "good") return;
    // Preact cleans up only after painting, so the timer may fire when the next message is shown.
    const expire = () => setMessage((shown) => (shown === message ? undefined : shown));
    const timer = window.setTimeout(expire, GOOD_NEWS_MS);
    return () => window.clearTimeout(timer);
  }, [message]);
  return (
    <div class="toast" role="status">
      {message && (
        <div class={`notice ${message.tone}`}>
          <Text of={message.text} />
          <button type="button" class="quiet" onClick={() => setMessage(undefined)}>
            Close
          </button>
        </div>
      )}
    </div>
  );
}
