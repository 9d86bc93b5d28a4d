# Lists the manual's pages, prints one, searches, and asks for one that does not exist.
dikast help manual >out/contents.md
dikast help networking >out/networking.md
dikast help --search lost password >out/search.md
dikast help no-such-guide 2>out/unknown.md || echo $? >out/unknown.txt
