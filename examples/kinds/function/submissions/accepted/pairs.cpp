#include <bits/stdc++.h>
using namespace std;

vector<int> twoSum(vector<int>& nums, int target) {
    for (int i = 0; i < (int)nums.size(); i++)
        for (int j = 0; j < i; j++)
            if (nums[i] + nums[j] == target) return {i, j};
    return {};
}
