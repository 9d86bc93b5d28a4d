/** Renders a component again only if one of its props changed. */
import { Component, type ComponentChildren, createElement, type FunctionComponent } from "preact";

export function memo<Props extends object>(render: (props: Props) => ComponentChildren): FunctionComponent<Props> {
  const Inner = render as FunctionComponent<Props>;
  class Memo extends Component<Props> {
    override shouldComponentUpdate(next: Props): boolean {
      const names = Object.keys(next) as (keyof Props)[];
      return names.some((name) => !Object.is(next[name], this.props[name]));
    }

    override render(): ComponentChildren {
      return createElement(Inner, this.props);
    }
  }
  return Memo as unknown as FunctionComponent<Props>;
}
