def twoSum(nums: list[int], target: int) -> list[int]:
    seen = {}
    for index, number in enumerate(nums):
        if target - number in seen:
            return [seen[target - number], index]
        seen[number] = index
