"""A small bar chart as SVG. Its colours are legible on light and dark backgrounds."""
from xml.sax.saxutils import escape

WIDTH, LABEL_WIDTH, BAR_WIDTH_MAX, LINE = 640, 200, 370, 26
TEXT, OURS, PEER = "#767d86", "#2f81f7", "#9aa1a9"


def bars(title: str, groups: dict[str, list[tuple[str, float, bool]]]) -> str:
    """`groups`: for each heading, the label and value of each bar, and whether it is ours. All have one scale."""
    longest = max(value for group in groups.values() for _, value, _ in group) or 1
    parts, y = [], 20
    for heading, group in groups.items():
        parts.append(f'<text x="4" y="{y}" font-weight="bold" font-size="15">{escape(heading)}</text>')
        for label, value, is_ours in group:
            y += LINE
            width = max(1, round(BAR_WIDTH_MAX * value / longest))
            parts += [f'<text x="{LABEL_WIDTH - 10}" y="{y}" text-anchor="end">{escape(label)}</text>',
                      f'<rect x="{LABEL_WIDTH}" y="{y - 14}" width="{width}" height="18" rx="2" '
                      f'fill="{OURS if is_ours else PEER}"/>',
                      f'<text x="{LABEL_WIDTH + width + 8}" y="{y}">{value:,.0f}</text>']
        y += LINE + 14
    height = y - LINE
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" '
                      f'viewBox="0 0 {WIDTH} {height}" role="img" font-family="sans-serif" font-size="14" fill="{TEXT}">',
                      f"<title>{escape(title)}</title>", *parts, "</svg>\n"])
